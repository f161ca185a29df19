import ClusterView
import Explanations
import Raft
import Runs
import Simulation
import TextFormats

/// The data that a sequence diagram shows: delivered and lost messages, and notable events. Heartbeats are left out.
package struct MessageHistory: Hashable, Sendable {
  package struct EndedMessage: Hashable, Sendable {
    package var item: InFlightMessage
    var event: Int
    var wasReceived: Bool
    var changedNothing: Bool = false
    var wasReceiverDown: Bool = false
  }

  /// What the messages of one broadcast, or the replies to it, have in common.
  private struct RowKey: Hashable {
    let kind: MessageKind
    let hub: NodeID
    let term: Term
    let index: LogIndex
    let delay: Int

    init(_ item: InFlightMessage) {
      let message: Message = item.message
      kind = message.kind
      hub = message.kind.isResponse ? message.to : item.sender
      term = message.term
      index = message.index
      delay = item.delay
    }
  }

  /// A note in the sequence diagram. Its value is stored unabbreviated, because the abbreviation depends on the other values on the screen.
  struct Note: Hashable, Sendable {
    var kind: SequenceNote.Kind
    var event: Int = 0
    var node: NodeID?
    var text: String
    var value: String?
    var suffix: String = ""
    var links: [Link] = []

    func note(_ values: ValueNames) -> SequenceNote {
      var note = SequenceNote(kind, event: event, node: node, text: text + (value.map(values.label) ?? "") + suffix)
      note.links = links.map { NodeLink(from: $0.from, to: $0.to) }
      return note
    }
  }

  package private(set) var messages: [EndedMessage] = []
  private(set) var notes: [Note] = []
  private(set) var votes = VoteHistory()
  package private(set) var board = BoardHistory()

  package init() {}

  /// The part of the history that the tallies need.
  package var votesOnly: MessageHistory {
    var part = MessageHistory()
    part.votes = votes
    return part
  }

  /// Adds the events of a run from `first` through `last`, which defaults to the cursor.
  package mutating func extend(from first: Int, through last: Int? = nil, in run: Run) {
    let last: Int = last ?? run.cursor
    guard max(first, 1) <= last else { return }
    var commits: [Int: [CommitRecord]] = [:]
    var index: LogIndex = run.cluster.commits.lastIndex
    while let commit = run.cluster.commits[index], commit.event >= first {
      commits[commit.event, default: []].insert(commit, at: 0)
      index -= 1
    }
    for record in run.records(max(first, 1)...last) {
      var found: [Note] = record.facts.compactMap { Self.note(for: $0, of: record, in: run) }
      found += commits[record.number].map { Self.notes(for: $0, in: run.cluster) } ?? []
      found += record.violations.prefix(1).map { Note(kind: .violation, text: "Violated: \($0.plainName)") }
      for var note in found {
        note.event = record.number
        notes.append(note)
      }
      addMessages(of: record)
      votes.add(record)
      board.add(record, commit: commits[record.number]?.last, in: run)
    }
  }

  mutating func append(_ later: MessageHistory) {
    messages += later.messages
    notes += later.notes
    votes.append(later.votes)
    board.append(later.board)
  }

  package func part(_ events: ClosedRange<Int>) -> MessageHistory {
    var part: MessageHistory = self
    let start = messages.firstIndex { $0.event >= events.lowerBound } ?? messages.count
    let end = messages[start...].lastIndex { $0.event <= events.upperBound }.map { $0 + 1 } ?? start
    part.messages = Array(messages[start..<end])
    part.notes.removeAll { !events.contains($0.event) }
    part.votes.keep(events)
    part.board.keep(events)
    return part
  }

  package mutating func keepMessages(_ numbers: Set<MessageNumber>) { messages.removeAll { !numbers.contains($0.item.number) } }

  /// Forgets all but the most recent messages, and the notes that precede them. An older message stays if it shares a row with one of
  /// those or with one in flight, because the row would otherwise name too few nodes.
  package mutating func trim(toMessageCount count: Int, inFlight: [InFlightMessage] = []) {
    notes = notes.suffix(count)
    votes.trim()
    board.trim(to: count)
    guard messages.count >= count else { return }
    let recent: ArraySlice<EndedMessage> = messages.suffix(count)
    if let first = recent.first?.item.sentByEvent { notes.removeAll { $0.event < first } }
    let rows: Set<RowKey> = Set((recent.map { $0.item } + inFlight).map(RowKey.init))
    messages = Array(messages.dropLast(count).filter { rows.contains(RowKey($0.item)) }.suffix(4 * count) + recent)
  }

  private mutating func addMessages(of record: EventRecord) {
    for fact in record.facts {
      switch fact {
      case .delivered(let item) where !item.isHeartbeat:
        let isIdle: Bool = item.message.kind == .appendResponse && !item.message.reject && record.facts.allSatisfy(Self.isIdle)
        messages.append(EndedMessage(item: item, event: record.number, wasReceived: true, changedNothing: isIdle))
      case .lost(let item, .receiverDown) where !item.isHeartbeat:
        messages.append(EndedMessage(item: item, event: record.number, wasReceived: false, wasReceiverDown: true))
      case .dropped(let item), .lost(let item, _):
        if !item.isHeartbeat { messages.append(EndedMessage(item: item, event: record.number, wasReceived: false)) }
      default: break
      }
    }
  }

  private static func isIdle(_ fact: Fact) -> Bool {
    switch fact {
    case .delivered, .unneeded: true
    default: false
    }
  }

  private static func note(for fact: Fact, of record: EventRecord, in run: Run) -> Note? {
    switch fact {
    case .requested(let request, let value): proposal(value, at: request.client)
    case .recorded(let node, .proposed(let values)): values.first.map { proposal($0, at: node) }
    case .readAsked(let request): Note(kind: .request, node: request.node, text: "client at \(nodeName(request.node)) reads")
    case .readAnswered(let answer): Note(kind: .other, node: answer.request.node, text: "\(nodeName(answer.request.node)) answers the read")
    case .memberAsked(_, let node), .jointAsked(_, let node), .leaveAsked(let node):
      Note(kind: .request, node: node, text: "\(nodeName(node)) is asked to change the membership")
    case .crashed(let node, _): Note(kind: .crash, node: node, text: "\(nodeName(node)) crashes")
    case .restarted(let node, _): Note(kind: .restart, node: node, text: "\(nodeName(node)) restarts")
    case .joined(let node): Note(kind: .restart, node: node, text: "\(nodeName(node)) starts")
    case .linksCut(let links): Note(kind: .cut, text: run.splitsCluster(links) ? "the network splits" : "links are cut", links: links)
    case .linksHealed(let links):
      Note(kind: .heal, text: record.input == .heal ? "links are healed" : reconnection(of: links), links: links)
    case .denied(let node, .noLeader):
      Note(kind: .other, node: node, text: "\(nodeName(node)) has no leader for \(record.facts.requestName(at: node))")
    case .denied(let node, .handingOver), .denied(let node, .removed), .denied(let node, .tailFull):
      Note(kind: .other, node: node, text: "\(nodeName(node)) drops \(record.facts.requestName(at: node))")
    case .diskFailed(let fault):
      Note(kind: .other, node: fault.node, text: "\(nodeName(fault.node))'s disk \(fault.kind == .wiped ? "is wiped" : "loses writes")")
    case .decision(let node, let decision): note(for: decision, at: node) ?? directCommitNote(for: decision, at: node, in: run.cluster)
    default: nil
    }
  }

  private static func reconnection(of links: [Link]) -> String {
    links.count > 4 ? "some links are restored" : "restored: " + Explainer.words(for: links)
  }

  private static func proposal(_ value: EntryValue, at node: NodeID) -> Note {
    if let purpose = value.serversPurpose { return Note(kind: .other, node: node, text: "\(nodeName(node)) proposes \(purpose)") }
    return Note(kind: .request, node: node, text: "client at \(nodeName(node)) proposes ", value: value.displayText)
  }

  private static func note(for decision: Decision, at node: NodeID) -> Note? {
    let name: String = nodeName(node)
    return switch decision {
    case .campaignStarted(let term, let isPreVote, _):
      Note(kind: .timeout, node: node, text: isPreVote ? "\(name) starts a pre-vote" : "\(name) campaigns in term \(term)")
    case .roleChanged(.leader, let term, _): Note(kind: .elected, node: node, text: "\(name) is elected in term \(term)")
    case .readHeld: Note(kind: .other, node: node, text: "\(name) holds the read")
    case .handoverHeld: Note(kind: .other, node: node, text: "\(name) holds the handover")
    case .recovered(let index, _, _, _, _): Note(kind: .decision, node: node, text: "\(name) recovers index \(index)")
    case .quorumLost: Note(kind: .other, node: node, text: "\(name) steps down")
    case .snapshotRestored(_, rebased: true): Note(kind: .other, node: node, text: "\(name) installs a snapshot")
    default: nil
    }
  }

  private static func directCommitNote(for decision: Decision, at node: NodeID, in cluster: Cluster) -> Note? {
    let name = nodeName(node)
    guard let index = decision.directCommit?.indexes.upperBound, let commit = cluster.commits[index] else { return nil }
    let own = cluster.request(of: commit).flatMap { $0.node == node && $0.directTrack != nil ? $0.answer : nil }
    let delays = (own?.path.count).map { ", " + counted($0, "delay") } ?? ""
    return Note(kind: .commit, node: node, text: "\(name) commits ", value: commit.value.displayText, suffix: " directly" + delays)
  }

  /// Returns one note for each entry that an event committed, or a single note if it committed more than three.
  private static func notes(for commits: [CommitRecord], in cluster: Cluster) -> [Note] {
    guard let first = commits.first, let last = commits.last else { return [] }
    // A direct commit has its own note.
    if last.isDirect { return [] }
    let text: String = "\(nodeName(last.committedBy)) commits "
    if commits.count > 3 { return [Note(kind: .commit, node: last.committedBy, text: text + "indexes \(first.index)-\(last.index)")] }
    return commits.map { commit in
      let request = cluster.request(of: commit)
      let delays: String = (request?.commit?.path.count).map { ", " + counted($0, "delay") } ?? ""
      let track = commit.track == .fast ? " FAST" : ""
      let suffix = (request?.lostIndex == nil ? track : " on a retry") + delays
      return Note(kind: .commit, node: commit.committedBy, text: text, value: commit.value.displayText, suffix: suffix)
    }
  }
}
