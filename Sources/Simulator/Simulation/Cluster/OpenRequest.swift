import Raft

/// A request that has not been answered, with what is needed to follow it from event to event.
struct OpenRequest: Sendable {
  /// The position of its record in the history.
  let position: Int
  let subject: RequestRecord.Subject
  let node: NodeID
  var delays: CountedDelays
  var content: ContentID = .none
  /// The same as the record's index, which is slower to read.
  var index: LogIndex = 0
  /// The last event in which the value got or lost an index.
  var movedIn: Int = 0
  /// The last of its indexes that the client's node has seen committed.
  var settledIndex: LogIndex = 0
  var isCommitted: Bool = false
  var isLost: Bool = false
  var copy: SurvivingCopy?
  /// Whether the client's node could not reach a quorum after the last fault or repair.
  var lacksQuorum: Bool

  /// Whether the client is waiting for the message: it carries the value, helps to decide its index, or tells the client's node the
  /// outcome. What others do beyond a partition is no delay of this request.
  func waits(for message: borrowing Message, in cluster: borrowing Cluster) -> Bool {
    guard !isLost, needs(message, in: cluster) else { return false }
    if cluster.isConnected(node, message.to) { return true }
    if cluster.isConnected(node, message.from) { return true }
    return message.entries.contains { isSubject($0) }
  }

  private func needs(_ message: borrowing Message, in cluster: borrowing Cluster) -> Bool {
    switch message.kind {
    case .vote, .voteResponse, .preVote, .preVoteResponse, .timeoutNow: return !isCommitted || cluster.isRunning(node)
    case .propose: return message.from == node && message.entries.contains { isSubject($0) }
    case .readIndex, .readIndexResponse:
      guard case .read(let number) = subject else { return false }
      var context = ByteReader(message.entries.first?.data ?? [])
      return context.readNumber() == UInt64(number)
    case .heartbeat, .heartbeatResponse: return isRead && !message.context.isEmpty
    case .fastProposal, .fastVote, .append, .appendResponse, .snapshot:
      if index == 0 { return false }
      if index > cluster.commits.lastIndex { return message.helpsToDecide(index) }
      return (message.to == node || message.from == node) && cluster.isRunning(node) && !cluster.knowsCommit(of: index, at: node)
    default: return false
    }
  }

  private var isRead: Bool { if case .read = subject { true } else { false } }

  private func isSubject(_ entry: Entry) -> Bool { ApplicationCommand.request(in: entry.data).map { .write($0) } == subject }
}

extension Message {
  fileprivate func helpsToDecide(_ open: LogIndex) -> Bool {
    switch kind {
    case .append: index + LogIndex(entries.count) >= open
    case .appendResponse: reject || index >= open
    case .fastProposal, .fastVote: index == open || entries.contains { $0.index == open }
    default: true
    }
  }
}

extension Cluster {
  fileprivate func isRunning(_ id: NodeID) -> Bool { position(of: id).map { nodes[$0].isAlive } == true }

  func knowsCommit(of index: LogIndex, at id: NodeID) -> Bool {
    guard let position = position(of: id) else { return false }
    return nodes[position].observed.knownCommit >= index && nodes[position].isAlive
  }

  /// Whether no node that this one can reach is in touch with a quorum.
  func lacksQuorum(at id: NodeID) -> Bool { !nodes.contains { isConnected(id, $0.id) && reachesQuorum($0) } }
}
