import Raft
import RaftSimulation

extension Question {
  /// If no running voter can win an election because a node has not learned of a membership change, adds that cause to the findings.
  func addMembershipDeadlock(to findings: inout Findings) {
    let ids: [NodeID] = cluster.nodes.map { $0.id }
    guard cluster.leader == nil, !ids.contains(where: { cluster.isVoter($0, at: $0) && cluster.mayWin($0) }) else { return }
    guard let cause: Claim = ids.lazy.compactMap(cluster.unawarenessOfChange).first, !findings.summary.contains(cause) else { return }
    findings.summary += [cause] + facts(.commitNotShared)
    findings.rule = .e8
  }
}

extension Cluster {
  /// Returns the claim that the node's log would win an election under a committed membership change that the node takes for uncommitted.
  func unawarenessOfChange(at id: NodeID) -> Claim? {
    guard let own: Replica = replica(of: id), let (entry, config) = pendingChange(at: id) else { return nil }
    let isCommitted: Bool = commits[entry.index]?.entry.position == entry.position
    guard isCommitted, own.log.knownCommit < entry.index, config.voters.contains(id) else { return nil }
    let result: VoteResult = config.voters.voteResult { voter in
      replica(of: voter).map { own.log.lastPosition.isUpToDate(with: $0.log.lastPosition) }
    }
    guard result == .won else { return nil }
    return .unawareOfChange(node: id, index: entry.index, change: EntryValue(entry), isVoter: isVoter(id, at: id))
  }
}
