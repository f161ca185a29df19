import Raft
import Simulation

/// A statement about a proposer's own count for an index (rule E6).
enum DirectClaim: Hashable, Sendable {
  case committed(CommitTrack, event: Int)
  /// The index is committed, but the proposer does not know it.
  case unaware
  case count(CommitTrack, QuorumCount)
  case blocked(DirectWait.Obstacle)
  /// The voter has written the entry, but its copy is neither counted nor in the network.
  case copyMissing(voter: NodeID)
  case sendsNoCopies(voter: NodeID)

  func holds(of id: NodeID, at index: LogIndex, in cluster: Cluster) -> Bool {
    let wait = DirectWait(of: id, for: index, in: cluster)
    switch self {
    case .committed(let track, let event):
      return cluster.commits[index]?.directCommits.contains { $0.node == id && $0.track == track && $0.event == event } == true
    case .unaware: return wait != nil && cluster.commits[index] != nil
    case .count(let track, let count): return wait?.count(on: track) == count
    case .blocked(let obstacle): return wait?.obstacle == obstacle
    case .sendsNoCopies(let voter): return cluster.node(voter).map { $0.isAlive && !$0.commitsDirectly } == true
    case .copyMissing(let voter):
      guard let wait, let node = cluster.node(voter), node.waitingWrites.isEmpty else { return false }
      let isInNetwork = cluster.network.messages.contains { $0.sender == voter && wait.isCounted($0.message, on: .classic) }
      let isCounted = wait.proposer.direct.evidence.acknowledged(by: voter) >= index
      return node.logEntry(at: index)?.term == wait.proposer.term && !isInNetwork && !isCounted
    }
  }
}
