import Raft
import Runs
import Simulation

// What several questions say about a node, a message or a missing leader. Each list is empty if it does not apply.
extension Question {
  func claims(_ faults: [Fault]) -> [Claim] { faults.map { .fault(fault: $0) } }

  func claims(_ fault: Fault, at id: NodeID) -> [Claim] { claims(cluster.faults(of: id).filter { $0 == fault }) }

  /// Where a message is and, if it cannot be delivered, the faults that stop it.
  func claims(about item: InFlightMessage) -> [Claim] {
    if cluster.network.linkStatus(of: item) == .inFlight { return [.inFlight(message: item)] }
    return [.undeliverable(message: item)] + claims(cluster.faults(stopping: item))
  }

  func absence(of id: NodeID) -> [Claim] { cluster.node(id)?.isUnknown == true ? [.unrecorded(node: id)] : claims(.down(id), at: id) }

  func pendingWrites(of id: NodeID) -> [Claim] {
    guard cluster.hasWaitingWrites(id), let node = cluster.node(id) else { return [] }
    // Of several writes, it is not known which one matters.
    let writes: [StorageWrite] = node.waitingWrites.indices.map(node.news).filter { $0.isReliedOn }
    return [.pendingWrites(node: id, count: node.waitingWrites.count, only: writes.count == 1 ? writes[0] : nil)]
  }

  func higherTerm(of id: NodeID, than term: Term) -> [Claim] {
    guard let own = cluster.node(id)?.currentHardState.term, own > term else { return [] }
    return [.higherTerm(node: id, term: own, than: term)]
  }

  func nonMembership(of id: NodeID?, at viewer: NodeID?) -> [Claim] {
    guard let id, let viewer, cluster.running(viewer) != nil, cluster.progress(of: id, at: viewer) == nil else { return [] }
    return [.notMember(node: id, viewer: viewer)]
  }

  func missingLeader(at id: NodeID) -> [Claim] { cluster.replica(of: id)?.leader == noNode ? [.knowsNoLeader(node: id)] : [] }

  func transfer(at leader: NodeID) -> [Claim] {
    guard let target = cluster.replica(of: leader)?.transferee, target != noNode else { return [] }
    return [.transferring(leader: leader, to: target)]
  }

  /// The signs that a node which takes itself for the leader has been deposed.
  func lostLeadership(of id: NodeID) -> [Claim] {
    guard let term = cluster.running(id)?.term else { return [] }
    let voters: [NodeID] = cluster.votersInHigherTerm(of: id)
    var signs: [Claim] = voters.isEmpty ? [] : [.deposed(node: id, term: term, by: voters)]
    if let successor = cluster.leader, successor != id, let later = cluster.running(successor)?.term {
      signs.append(.leads(node: successor, term: later))
    }
    return signs
  }

  /// The node's first unapplied membership change, if it matters.
  func pendingChange(at id: NodeID?, where matters: (Entry, TrackerConfig) -> Bool) -> [Claim] {
    guard let id, let (entry, config) = cluster.pendingChange(at: id), matters(entry, config) else { return [] }
    let isCommitted: Bool = cluster.commits[entry.index]?.entry.data == entry.data
    return [.pendingChange(node: id, index: entry.index, change: EntryValue(entry), isCommitted: isCommitted)]
      + claims(.pausedApplication(id), at: id)
  }

  // MARK: Without a leader

  /// Says why the cluster has no leader and, unless time alone would bring one, which votes are missing.
  func addMissingLeader(to findings: inout Findings) {
    findings.summary += cluster.leader.map(lostLeadership) ?? [.noLeader]
    if cluster.leader == nil, let (node, term) = cluster.latestLeader, cluster.faults(of: node).contains(.down(node)) {
      if !findings.summary.contains(.fault(fault: .down(node))) { findings.summary.append(.lastLeaderDown(node: node, term: term)) }
    }
    let role: Role = cluster.nodes.contains { $0.raft?.role == .candidate } ? .candidate : .preCandidate
    let candidates: [NodeID] = cluster.nodes.filter { $0.raft?.role == role }.map { $0.id }
    if !candidates.isEmpty {
      findings.summary.append(.campaigning(nodes: candidates, isPreVote: role == .preCandidate))
      if let events = findings.finder.experiment.deliveries()?.events {
        findings.summary.append(.wouldWin(candidates: candidates, winner: events.winner(among: candidates)))
      }
      findings.summary += cluster.network.messages.filter { $0.isHeld && Quorum.votes.concerns($0.message) }.flatMap(claims(about:))
    }
    addMembershipDeadlock(to: &findings)
    // Describe an election that is under way rather than an imagined one.
    let best: NodeID? = candidates.first { $0 == cluster.referenceNode } ?? candidates.first ?? cluster.referenceNode
    guard let best, cluster.isVoter(best, at: best), !cluster.isTooBusyToSearch else { return }
    let end = findings.finder.experiment.firstTick(after: []) { $0.actingLeader != nil || !$0.isQuorumAlive }
    if end?.state.actingLeader == nil { ElectQuestion(cluster: cluster, id: best).addBallots(to: &findings) }
  }

  /// If no running voter can win an election because a node has not learned of a membership change, says so.
  func addMembershipDeadlock(to findings: inout Findings) {
    let ids: [NodeID] = cluster.nodes.map { $0.id }
    guard cluster.leader == nil, !ids.contains(where: { cluster.isVoter($0, at: $0) && cluster.mayWin($0) }) else { return }
    guard let cause: Claim = ids.lazy.compactMap(unawarenessOfChange).first else { return }
    let isShared: Bool = cluster.nodes.contains { $0.raft?.replica.config.rules.sharesCommitInElections == true }
    findings.summary += [cause] + (isShared ? [] : [.commitNotShared])
    findings.rule = .e8
  }

  /// Set if the node's log would win an election under a committed membership change that the node takes for uncommitted.
  private func unawarenessOfChange(at id: NodeID) -> Claim? {
    guard let own: Replica = cluster.replica(of: id), let (entry, config) = cluster.pendingChange(at: id) else { return nil }
    let isCommitted: Bool = cluster.commits[entry.index]?.entry.position == entry.position
    guard isCommitted, own.log.knownCommit < entry.index, config.voters.contains(id) else { return nil }
    let result: VoteResult = config.voters.voteResult { voter in
      cluster.replica(of: voter).map { own.log.lastPosition.isUpToDate(with: $0.log.lastPosition) }
    }
    guard result == .won else { return nil }
    return .unawareOfChange(node: id, index: entry.index, change: EntryValue(entry), isVoter: cluster.isVoter(id, at: id))
  }
}

extension [EventRecord] {
  func winner(among candidates: [NodeID]) -> NodeID? {
    for case .decision(let node, .roleChanged(.leader, _, _)) in flatMap({ $0.facts }) where candidates.contains(node) { return node }
    return nil
  }
}
