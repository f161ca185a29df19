import Raft
import Runs
import Simulation

extension EventAnalysis {
  /// Says what else a proposer needs, besides more copies like the one that it has just counted.
  func obstacle(afterCounting index: LogIndex, at node: NodeID) -> [EventClaim] {
    guard let obstacle = DirectWait(of: node, for: index, in: run.at(record.number).cluster)?.obstacle
    else { return [] }
    return [.afterwards(.direct(node: node, index: index, claim: .blocked(obstacle)))]
  }

  func earlierDirectCommit(of index: LogIndex) -> [EventClaim] {
    guard let commit = run.cluster.commits[index]?.directCommits.first, commit.event < record.number else { return [] }
    return [.afterwards(.direct(node: commit.node, index: index, claim: .committed(commit.track, event: commit.event)))]
  }
}
