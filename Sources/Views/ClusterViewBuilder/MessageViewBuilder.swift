import ClusterView
import Explanations
import Raft
import Runs
import Simulation

/// Builds the short labels of messages in the sequence diagram, such as `append x` or `ack`.
package struct MessageViewBuilder {
  /// The parts of a message that its label depends on.
  private struct Gist: Hashable {
    let kind: MessageKind
    let term: Term
    let index: LogIndex
    let commit: LogIndex
    let fastCommit: LogIndex
    let reject: Bool
    let hasHint: Bool
    let isForRead: Bool
    let isCopy: Bool
    var entries: [Entry]

    init(_ message: Message) {
      kind = message.kind
      term = message.term
      reject = message.reject
      entries = message.entries
      let isNamedByEntries = !entries.isEmpty && !reject && (kind == .append || kind == .fastProposal || kind == .fastVote)
      let ownIndex = kind == .snapshot ? message.snapshot?.index ?? 0 : message.index
      index = isNamedByEntries ? 0 : ownIndex
      commit = isNamedByEntries ? 0 : message.commit
      fastCommit = isNamedByEntries ? 0 : message.fastCommit
      hasHint = message.rejectHint != 0
      isForRead = !message.context.isEmpty
      isCopy = message.isCopy
    }

    /// Leaves out the values, which can be large.
    func hash(into hasher: inout Hasher) {
      hasher.combine(kind)
      hasher.combine(entries.last?.index ?? index)
    }
  }

  /// The board tells repeated votes from new ones in a message of up to this many.
  private static let repeatCountMax: Int = 6

  private let values: ValueNames
  private let commits: CommitHistory
  private let hasSlowDisks: Bool
  private let ordinaryMicrosecondsMax: UInt64
  private let knownCommits: [(node: NodeID, index: LogIndex)]
  /// The messages of a broadcast, and the replies to it, share one label.
  private var labels: [Gist: MessageView] = [:]

  package init(values: ValueNames, cluster: Cluster) {
    self.values = values
    commits = cluster.commits
    hasSlowDisks = cluster.settings.hasSlowDisks
    ordinaryMicrosecondsMax = cluster.settings.latencyMicroseconds + cluster.settings.jitterMicroseconds
    knownCommits = cluster.nodes.map { ($0.id, $0.knownCommit) }
  }

  /// A message between no nodes, for others to share its content.
  private mutating func label(of gist: Gist) -> MessageView {
    if let known = labels[gist] { return known }
    let label = MessageView(number: 0, from: noNode, to: noNode, content: content(of: gist))
    labels[gist] = label
    return label
  }

  /// Not inlined, because the compiler would then copy the network for every message.
  @inline(never)
  mutating func views(in network: Network) -> [MessageView] { network.messages.map { view(of: $0, status: network.status(of: $0)) } }

  private mutating func view(of item: InFlightMessage, status: MessageStatus) -> MessageView {
    var view = MessageView(number: item.number, from: item.sender, to: item.message.to, contentOf: label(of: Gist(item.message)))
    view.delay = item.delay
    view.shownDelay = item.shownDelay(hasSlowDisks: hasSlowDisks)
    view.isReceiverDown = status == .receiverDown
    view.sentIn = item.sentByEvent
    view.isRoutine = item.isHeartbeat
    view.isBookkeeping = acknowledgesCommit(item.message, before: .max) || repeatsCommit(item.message)
    view.flight = item.sentAt...max(item.sentAt, item.dueAt)
    view.isSlow = item.dueAt > item.sentAt + ordinaryMicrosecondsMax
    view.status =
      switch status {
      case .inFlight: .inFlight
      case .held: .held
      case .cutOff, .receiverDown: .blocked
      case .swallowed: .lost
      }
    return view
  }

  package mutating func view(of ended: MessageHistory.EndedMessage) -> MessageView {
    var view: MessageView = view(of: ended.item, status: .inFlight)
    view.status = ended.wasReceived ? .received : .lost
    view.isReceiverDown = ended.wasReceiverDown
    view.endedIn = ended.event
    view.isRoutine = ended.changedNothing
    view.isBookkeeping = acknowledgesCommit(ended.item.message, before: ended.event)
    // Once it has arrived, the logs show what an append without entries did.
    if ended.item.message.kind == .append && ended.item.message.entries.isEmpty { view.isBookkeeping = true }
    return view
  }

  /// Whether the message only announces a commit that its receiver knows of, as the classic commit after a fast one does.
  private func repeatsCommit(_ message: Message) -> Bool {
    guard message.kind == .append && message.entries.isEmpty else { return false }
    return knownCommits.contains { $0.node == message.to && $0.index >= max(message.index, message.commit, message.fastCommit) }
  }

  /// Whether the message acknowledges an entry that was committed before an event.
  private func acknowledgesCommit(_ message: Message, before event: Int) -> Bool {
    guard message.kind == .appendResponse, !message.reject, message.index > 0 else { return false }
    return commits.event(of: message.index).map { $0 < event } ?? false
  }

  private mutating func content(of message: Gist) -> MessageView.Content {
    var content = MessageView.Content(kind: message.kind, verb: Self.verb(of: message), purpose: message.kind.purpose)
    let entries: [Entry] = message.entries
    switch message.kind {
    case .propose: content.value = values.label(entries)
    case .append where entries.isEmpty:
      content.value = message.fastCommit > message.commit ? "(fast commit \(message.fastCommit))" : "(commit \(message.commit))"
    case .fastVote where message.reject && message.hasHint: content.detail = "index \(message.index)"
    case .append, .fastProposal, .fastVote:
      content.value = values.label(entries)
      content.detail = Self.indexes(of: entries)
      if message.kind != .append, let last = entries.last { content.colourNumber = values.colours.number(of: last.content) }
    // This reply acknowledges nothing. It tells a stale leader about the new term.
    case .appendResponse where message.index == 0:
      if !message.reject { content.verb = "reply" }
      content.detail = "term \(message.term)"
      content.purpose = .other
    case .appendResponse, .readIndexResponse, .snapshot: content.detail = "index \(message.index)"
    case .voteResponse where !entries.isEmpty:
      content.verb = "yes, reports"
      content.value = values.label(entries)
      content.detail = Self.indexes(of: entries)
    case .vote, .preVote, .voteResponse, .preVoteResponse: content.detail = "term \(message.term)"
    default: break
    }
    content.isRefusal = message.reject
    content.hasEntries = !entries.isEmpty
    content.word = Self.word(of: message, value: content.value) ?? content.verb
    content.isCopy = message.isCopy
    content.entryCount = entries.count
    if message.kind == .append && entries.isEmpty { content.index = max(message.commit, message.fastCommit) }
    if message.kind == .appendResponse && message.index > 0 { content.index = message.index }
    if message.kind == .fastVote && entries.count == 1 { content.index = entries[0].index }
    if message.isCopy { content.verb += " copy" }
    content.sharedLabel = Self.sharedLabel(of: message, content)
    content.answer = Self.answer(of: message, content)
    if message.kind == .fastVote && (2...Self.repeatCountMax).contains(entries.count) {
      var single = message
      for entry in entries {
        single.entries = [entry]
        content.singleVotes.append(label(of: single).content)
      }
    }
    return content
  }

  private static func sharedLabel(of message: Gist, _ content: MessageView.Content) -> Fan.Label? {
    switch message.kind {
    case .append where message.entries.isEmpty: Fan.Label("append", "commit \(max(message.commit, message.fastCommit))")
    case .fastVote where message.reject && message.hasHint: Fan.Label("abstain", content.detail)
    case .fastVote: Fan.Label(content.verb, content.detail)
    case .vote: Fan.Label("request", "vote t\(message.term)")
    case .voteResponse: Fan.Label("vote", "reply")
    case .preVoteResponse: Fan.Label("pre-vote", "reply")
    case .heartbeat where message.isForRead: Fan.Label("heartbeat", "for read")
    case .heartbeatResponse: Fan.Label("heartbeat", "reply")
    case .readIndex: Fan.Label("read", "request")
    default: nil
    }
  }

  private static func answer(of message: Gist, _ content: MessageView.Content) -> String {
    switch message.kind {
    case .fastVote: content.value
    case .voteResponse where content.hasEntries: "yes (\(content.value))"
    case .voteResponse, .preVoteResponse: content.word
    default: ""
    }
  }

  /// Returns the word for a token, if the verb is too long or says too little.
  private static func word(of message: Gist, value: String) -> String? {
    switch message.kind {
    case .append where message.entries.isEmpty || message.entries.count > 2: nil
    case .propose, .fastProposal, .append: value
    case .fastVote, .appendResponse: message.reject ? "no" : nil
    case .vote, .preVote: "vote?"
    case .voteResponse, .preVoteResponse: message.reject ? "no" : "yes"
    case .snapshot: "snap"
    case .heartbeat, .readIndex: "read?"
    case .heartbeatResponse, .readIndexResponse: "ok"
    case .timeoutNow: "go"
    default: nil
    }
  }

  private static func indexes(of entries: [Entry]) -> String {
    guard let first = entries.first?.index, let last = entries.last?.index else { return "" }
    return first == last ? "index \(first)" : "indexes \(first)-\(last)"
  }

  private static func verb(of message: Gist) -> String {
    switch message.kind {
    case .propose: "forward"
    case .fastProposal: "propose"
    case .fastVote: !message.reject ? "vote" : message.hasHint ? "reject" : "ask for value"
    case .append: "append"
    case .appendResponse: message.reject ? "reject" : "ack"
    case .vote: "request vote"
    case .preVote: "pre-vote"
    case .voteResponse: message.reject ? "no" : "yes"
    case .preVoteResponse: message.reject ? "pre-vote no" : "pre-vote yes"
    case .snapshot: "snapshot"
    case .heartbeat: message.isForRead ? "confirm read" : "heartbeat"
    case .heartbeatResponse: message.isForRead ? "read confirmed" : "heartbeat ack"
    case .readIndex: "read request"
    case .readIndexResponse: "read reply"
    case .timeoutNow: "campaign now"
    case .transferLeader: "transfer"
    case .hup, .beat, .unreachable, .snapshotStatus, .checkQuorum, .forgetLeader, .storageAppend, .storageAppendResponse, .storageApply,
      .storageApplyResponse:
      message.kind.description
    }
  }
}

extension MessageKind {
  var purpose: MessageView.Purpose {
    switch self {
    case .fastProposal, .fastVote: .fastTrack
    case .propose, .append, .appendResponse, .snapshot: .replication
    case .vote, .voteResponse, .preVote, .preVoteResponse, .timeoutNow, .transferLeader: .election
    default: .other
    }
  }
}
