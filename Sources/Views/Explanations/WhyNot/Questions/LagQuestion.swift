import Raft
import Runs
import Simulation

/// Explains why a node has not caught up with the leader.
struct LagQuestion: Question {
  let cluster: Cluster
  let id: NodeID

  private var goal: Goal { Goal(subject: .lag(id)) }

  func investigate() -> Findings {
    guard let node = cluster.node(id) else {
      return Findings(goal: goal, status: .impossible, summary: [.noSuchNode(node: id)])
    }
    var findings = Findings(goal: goal, summary: [.notYet(subject: goal.subject)])
    findings.summary += facts(.unrecorded(node: id), .fault(fault: .down(id)))
    let change: [Claim] = pendingChange(at: cluster.referenceNode) { entry, _ in entry.changesMembership(of: id) }
    guard let leader = cluster.actingLeader, let leading = cluster.node(leader) else {
      findings.summary = facts(.noLeaderToFollow(node: id)) + findings.summary.dropFirst()
      findings.summary += facts(cluster.referenceNode.map { .notMember(node: id, viewer: $0) })
      return leaderless(findings)
    }
    let last: LogIndex = leading.lastLogIndex
    if goal.isDecided(in: cluster) {
      let claim: Claim = id == leader ? .leads(node: id, term: node.currentHardState.term) : .caughtUp(node: id, leader: leader, last: last)
      return Findings(goal: goal, status: .happened, summary: [claim])
    }
    guard let progress = cluster.progress(of: id, at: leader) else {
      findings.summary = [.notMember(node: id, viewer: leader)] + change
      findings.search = goal.search(in: cluster)
      return findings
    }
    let lost: [Claim] = facts(.diskLostEntries(node: id, leader: leader, last: node.lastLogIndex, match: progress.match))
    let commit: LogIndex = leading.knownCommit
    // A crash loses the fast commit index, but not what the node has applied.
    let isApplied = node.application.appliedIndex >= commit
    let differences: [Claim] =
      lost
      + facts(
        cluster.firstConflict(of: id, with: leader).map { .conflict(node: id, leader: leader, index: $0) },
        .lacks(node: id, leader: leader, first: node.lastLogIndex + 1, last: last),
        .unacknowledged(node: id, leader: leader, last: last),
        progress.match == last && lost.isEmpty ? .commitUnknown(node: id, leader: leader, index: commit, isApplied: isApplied) : nil,
        progress.match == last && lost.isEmpty
          ? .unapplied(node: id, commit: node.knownCommit, applied: node.application.appliedIndex) : nil)
    if cluster.isDown(id, withLogOf: leader) {
      findings.summary.removeFirst()
      if !differences.contains(.unacknowledged(node: id, leader: leader, last: last)) {
        findings.summary.append(.caughtUp(node: id, leader: leader, last: last))
      }
    }
    findings.summary += differences + change
    findings.rule = differences.first.flatMap(Self.rule)
    if node.lastLogPosition == leading.lastLogPosition && !node.hasWrittenLog {
      findings.summary += pendingWrites(of: id) + facts(.fault(fault: .stalledDisk(id)))
      findings.rule = .durability
    }
    findings.needs =
      [.progress(leader: leader, node: id, state: progress.state, match: progress.match, next: progress.next, isPaused: progress.isPaused)]
      + facts(.windowFull(leader: leader, node: id, messages: progress.inflights.count, bytes: progress.inflights.bytes))
    if findings.rule == nil && progress.isPaused && node.isAlive && node.lastLogIndex < last { findings.rule = .flowControl }
    if progress.state == .snapshot || !addMissingSnapshot(from: leading, to: &findings) {
      findings.search = goal.search(in: cluster) { steps(in: $0, leader: leader) }
    }
    addRows(for: [id], .acknowledgements(index: last), at: leader, to: &findings)
    if findings.search.ways.isEmpty {
      // No append in flight can help, so only a heartbeat can resume replication or update the node's commit index. List the faults that
      // block appends, heartbeats or heartbeat responses.
      let links: [Fault] =
        cluster.faults(on: Link(from: leader, to: id), [.append, .heartbeat])
        + cluster.faults(on: Link(from: id, to: leader), [.heartbeatResponse])
      findings.add(claims(cluster.faults(of: id) + links), to: id)
    }
    findings.add(
      pendingWrites(of: id) + facts(.higherTerm(node: id, term: node.currentHardState.term, than: leading.currentHardState.term)), to: id)
    return findings
  }

  private static func rule(behind difference: Claim) -> Rule? {
    switch difference {
    case .diskLostEntries: .durability
    case .conflict: .logMatching
    case .commitUnknown: .commitIndex
    default: nil
    }
  }

  /// A node that has lost acknowledged entries can catch up only by being removed and added again, because the leader never resends
  /// acknowledged entries. Returns the next membership change needed to do that.
  func action(in state: Cluster) -> Input? {
    guard let leader = state.leader, let node = state.node(id), node.isAlive else { return nil }
    let match: LogIndex? = state.progress(of: id, at: leader)?.match
    guard match.map({ $0 > node.lastLogIndex }) ?? true else { return nil }
    if state.replica(of: leader)?.tracker.config.voters.isJoint == true { return .leaveJoint }
    return .member(MemberChange(kind: match == nil ? .add : .remove, node: id))
  }

  /// If the node needs a snapshot that the leader is not sending, records this in `findings` and searches for steps that make the leader
  /// send a snapshot.
  ///
  /// - Returns: Whether the search found such steps.
  private func addMissingSnapshot(from leader: SimulatedNode, to findings: inout Findings) -> Bool {
    let need: [Claim] = facts(leader.raft.map { .needsSnapshot(node: id, leader: leader.id, compacted: $0.replica.log.firstIndex - 1) })
    guard !need.isEmpty else { return false }
    findings.needs = need
    findings.rule = .snapshots
    let outdated: [Claim] = facts(.snapshotPredates(node: id, leader: leader.id, index: leader.disk.snapshot().index))
    findings.summary += outdated
    let newer: Claim? = leader.unpublishedSnapshot.map { .snapshotUnpublished(node: leader.id, index: $0.index) }
    if !outdated.isEmpty { findings.add(facts(newer, .fault(fault: .stalledDisk(leader.id))), to: leader.id) }
    var script = Rehearsal(cluster)
    while script.state.node(leader.id)?.disk.snapshot().confState.names(id) == false, script.state.canWrite(leader.id) {
      script.take(.persist(leader.id))
    }
    for opening in [script.inputs, script.inputs + [.tick(leader.id)]] where findings.search.ways.isEmpty {
      findings.search = goal.ways(in: cluster, after: opening) { steps(in: $0, leader: leader.id) }
    }
    return !findings.search.ways.isEmpty
  }

  private func steps(in state: Cluster, leader: NodeID) -> [WhyNot.Step] {
    CandidateSteps(
      cluster: state, receiver: leader, direct: [.appendResponse, .heartbeatResponse], answered: [.append, .snapshot, .heartbeat]
    )
    .steps { next in
      guard next.running(leader)?.role == .leader, let node = next.node(id) else { return [] }
      return [next.progress(of: id, at: leader)?.match ?? 0, node.application.appliedIndex, node.knownCommit]
    }.filter { $0.peer(of: leader) == id }
  }
}
