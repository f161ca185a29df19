import ClusterViewBuilder
import Explanations
import Raft
import Simulation

/// An event, as it concerns one request.
struct LifeEvent {
  let record: EventRecord
  /// The state after the event.
  let cluster: Cluster
  /// The request before and after the event.
  let former: TrackedRequest
  private(set) var request: TrackedRequest
  /// Nil for a membership change.
  let result: ResultBuilder?
  private(set) var isAnswered: Bool = false
  /// Why the request is lost, if it is.
  private(set) var loss: String?
  /// Whether the request now waits for something else.
  var changesCause: Bool = false
  /// Before a crash, the nodes that had yet to write the value.
  var formerDiskQueues: [NodeID] = []

  init(_ record: EventRecord, of former: TrackedRequest, row: Int?, in cluster: Cluster) {
    self.record = record
    self.cluster = cluster
    self.former = former
    request = former
    result = row.map { ResultBuilder(cluster: cluster, position: $0) }
    guard let made = result?.request else {
      followChange()
      return
    }
    request = TrackedRequest(made)
    isAnswered = made.answer != nil
    loss = made.loss.map { cluster.words(for: $0, of: made) }
  }

  var isLast: Bool { isAnswered || loss != nil }

  /// The request's commit, if this event made it.
  var commit: CommitRecord? {
    guard request.isCommitted, let commit = cluster.commits[request.index] else { return nil }
    return commit.event == record.number ? commit : nil
  }

  func isOnOwnSide(_ node: NodeID) -> Bool { cluster.isConnected(request.node, node) }

  func isVoter(_ node: NodeID) -> Bool { record.context.summary(of: node)?.isVoter == true }

  /// A node that knows no leader stores a proposal without voting.
  func isVote(of node: NodeID) -> Bool {
    isVoter(node) && record.facts.contains { if case .decision(node, .fastVoteSent) = $0 { true } else { false } }
  }

  func isUnwritten(at node: NodeID) -> Bool { hasWaitingWrites(node) && Whereabouts(of: request, in: cluster).diskQueues.contains(node) }

  func hasWaitingWrites(_ node: NodeID) -> Bool { cluster.node(node)?.waitingWrites.isEmpty == false }

  func isInLog(of node: NodeID, at index: LogIndex) -> Bool { cluster.node(node)?.logEntry(at: index).map(request.isCopy) == true }

  /// Whether an ack covers the value, and not only a rival. A read has no entry, so any ack may be the one that it waits for.
  func isAcknowledged(by item: InFlightMessage) -> Bool {
    guard item.message.index > 0, !item.message.reject else { return false }
    if case .read = request.subject { return true }
    guard let sender = cluster.node(item.sender), let index = request.logIndex(at: sender, in: cluster) else { return false }
    return item.message.index >= index
  }

  /// The simulator keeps no record of a membership change, so its fate is read from the logs.
  private mutating func followChange() {
    guard case .change(let asked) = request.subject else { return }
    for case .decision(let node, .appended(let index, _, _, .confChange)) in record.facts where request.index == 0 {
      guard let entry = cluster.node(node)?.logEntry(at: index), entry.kind == asked.kind, entry.data == asked.data else { continue }
      request.subject = .change(entry)
      request.index = index
    }
    if let commit = cluster.commits[request.index] {
      request.isCommitted = request.isCopy(commit.entry)
      isAnswered = request.isCommitted && cluster.running(request.node)?.knownCommit ?? 0 >= commit.index
      if !request.isCommitted { loss = "index \(commit.index) went to \(FallBack.label(commit.value))" }
    } else if Whereabouts(of: request, in: cluster).isEmpty {
      loss = record.facts.compactMap { $0.refusalOfChange }.first ?? "no copy is left"
    }
  }

  /// The messages of this event that belong to the request, to a rival, or to an election that it waits for.
  func messages(following known: Set<MessageNumber>) -> [MessageNumber] {
    var items = cluster.network.messages.filter { $0.sentByEvent == record.number }
    var isReaction = false
    for case .delivered(let item) in record.facts {
      items.append(item)
      isReaction = known.contains(item.number)
    }
    return items.filter { concerns($0.message, isReaction: isReaction) }.map { $0.number }
  }

  private func concerns(_ message: Message, isReaction: Bool) -> Bool {
    if request.isCarried(by: message, in: cluster) { return true }
    guard isOnOwnSide(message.from) || isOnOwnSide(message.to) else { return false }
    let read = request.pendingRead(in: cluster)
    let index = read?.index ?? request.index
    if index != 0 && message.to == request.node && message.announcesCommit(of: index) { return true }
    switch message.kind {
    case .vote, .voteResponse, .preVote, .preVoteResponse, .timeoutNow: return cluster.actingLeader == nil
    case .fastProposal, .fastVote: return message.entries.contains { $0.index == index }
    case .append:
      guard index != 0 else { return false }
      let counted = cluster.countedIndex(for: index, at: message.from)
      return message.entries.contains { $0.index == index || $0.index == counted }
    case .appendResponse:
      let followsWrite = !record.context.released.isEmpty && index != 0 && message.index >= index
      return !isLast && (isReaction || followsWrite)
    case .heartbeat, .heartbeatResponse: return read != nil && !message.context.isEmpty
    default: return false
    }
  }
}

extension Fact {
  fileprivate var refusalOfChange: String? {
    switch self {
    case .decision(let node, .confChangeRefused(let reason)): "\(nodeName(node)) refused it, because \(reason.words)"
    case .denied(let node, _), .refused(let node, _): "\(nodeName(node)) dropped it"
    default: nil
    }
  }
}

extension ConfChangeRefusal {
  fileprivate var words: String {
    switch self {
    case .changePending, .changeUnanswered: "an earlier change may be pending"
    case .jointConfiguration: "the membership is still joint"
    case .notJoint: "the membership is not joint"
    case .noopUncommitted: "its no-op is not committed"
    }
  }
}
