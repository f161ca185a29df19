import Raft
import RaftSimulation

extension Cluster {
  /// The running leader with the highest term.
  var leaderNode: SimulatedNode? { leader.flatMap { node($0) } }

  /// The highest index at which any node has an entry.
  var lastIndex: LogIndex { nodes.map { max($0.lastLogIndex, $0.slotEntries.last?.index ?? 0) }.max() ?? 0 }

  /// Returns true if no reply from the voter can reach `counter`, the node that counts the votes. A crashed voter is still considered
  /// reachable while a message that it sent to `counter` is in flight.
  func isUnreachable(_ voter: NodeID, from counter: NodeID) -> Bool {
    if voter == counter { return false }
    if network.isCut(Link(from: voter, to: counter)) { return true }
    return node(voter)?.isAlive != true && !network.messages.contains { $0.sender == voter && $0.message.to == counter }
  }
}
