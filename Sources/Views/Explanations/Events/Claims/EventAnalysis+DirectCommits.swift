import Raft
import Runs
import Simulation

extension EventAnalysis {
  /// Says that the read had been held, if it had (rule E6.4).
  func heldRead(for index: LogIndex, at leader: NodeID) -> [EventClaim] {
    // Replaying is slow, and only a commit ends the wait.
    guard run.settings.fastPath, record.facts.contains(where: Self.isLeadersCommit) else { return [] }
    let held = run.at(record.number - 1).cluster.replica(of: leader)?.leadership?.direct.heldReads ?? []
    return held.contains { $0.index == index } ? [.reason(node: leader, reason: .heldRead(index: index))] : []
  }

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

  private static func isLeadersCommit(_ fact: Fact) -> Bool {
    switch fact {
    case .decision(_, .committedFast), .decision(_, .committedClassic): true
    default: false
    }
  }
}
