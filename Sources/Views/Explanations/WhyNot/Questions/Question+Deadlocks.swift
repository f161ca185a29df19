import Raft
import Runs
import Simulation

extension Question {
  /// If no running voter can win an election because a node has not learned of a membership change, adds that cause to the findings.
  func addMembershipDeadlock(to findings: inout Findings) {
    let ids: [NodeID] = cluster.nodes.map { $0.id }
    guard cluster.leader == nil, !ids.contains(where: { cluster.isVoter($0, at: $0) && cluster.mayWin($0) }) else { return }
    guard let cause: Claim = ids.lazy.compactMap(cluster.unawarenessOfChange).first, !findings.summary.contains(cause) else { return }
    findings.summary += [cause] + facts(.commitNotShared)
    findings.rule = .e8
  }

  /// If the leader can commit nothing because a snapshot waits for that very commit, adds that cause to the findings.
  func addSnapshotDeadlock(to findings: inout Findings) {
    guard let cause: Claim = cluster.snapshotDeadlock else { return }
    findings.summary.insert(cause, at: min(1, findings.summary.count))
    findings.rule = .r12
  }
}

extension Cluster {
  var snapshotDeadlock: Claim? {
    guard let leader = actingLeader, let replica = replica(of: leader), let newer = node(leader)?.unpublishedSnapshot,
      newer.index > replica.log.committed
    else { return nil }
    let waiting: [NodeID] = replica.tracker.voterNodes.filter { voter in
      let need = Claim.needsSnapshot(node: voter, leader: leader, compacted: replica.log.firstIndex - 1)
      return voter != leader && need.holds(in: self) && withholdsSnapshot(from: voter, at: leader)
    }
    let count: QuorumCount = replica.count { waiting.contains($0) ? false : nil }
    return count.isOutOfReach ? .snapshotDeadlock(leader: leader, nodes: waiting, index: newer.index) : nil
  }

  /// Whether the leader's stored snapshot does not list the node, and a copy of the cluster without faults does not get it there.
  func withholdsSnapshot(from id: NodeID, at leader: NodeID) -> Bool {
    guard let stored = node(leader)?.disk.snapshot(), !stored.confState.names(id) else { return false }
    var future = Rehearsal(applying(allRepairs))
    future.wait(ticks: settings.heartbeatTicks + 1)
    return future.state.node(id)?.disk.snapshot().index != stored.index
  }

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
