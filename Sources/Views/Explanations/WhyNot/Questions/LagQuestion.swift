import Raft
import Runs
import Simulation

/// Explains why a node has not caught up with the leader.
struct LagQuestion: Question {
  let cluster: Cluster
  let id: NodeID

  var goal: Goal { Goal(subject: .lag(id)) }

  func investigate(_ findings: inout Findings) {
    guard let node = cluster.node(id) else { return findings.conclude(.impossible, [.noSuchNode(node: id)]) }
    guard let leader = cluster.actingLeader, let leading = cluster.node(leader) else {
      // Without a leader, there is nothing that the node could be behind.
      findings.summary = absence(of: id) + nonMembership(of: id, at: cluster.referenceNode)
      return addMissingLeader(to: &findings)
    }
    let last: LogIndex = leading.lastLogIndex
    let caughtUp = Claim.caughtUp(node: id, leader: leader, last: last)
    if goal.isDecided(in: cluster) {
      return findings.conclude(.happened, [id == leader ? .leads(node: id, term: node.currentHardState.term) : caughtUp])
    }
    let change: [Claim] = pendingChange(at: leader) { entry, _ in entry.changesMembership(of: id) }
    guard let progress = cluster.progress(of: id, at: leader) else {
      findings.summary = nonMembership(of: id, at: leader) + change
      return
    }
    let differences: [Claim] = differences(of: node, from: leading, match: progress.match)
    let isOnlyDown: Bool = !node.isAlive && !node.isUnknown && node.lastLogPosition == leading.lastLogPosition
    if isOnlyDown { findings.summary = [] }
    findings.summary += absence(of: id) + (isOnlyDown && progress.match == last ? [caughtUp] : []) + differences + change
    findings.rule = differences.first.flatMap(Self.rule)
    if progress.state == .replicate && progress.isPaused {
      findings.needs = [.windowFull(leader: leader, node: id, messages: progress.inflights.count)]
      findings.rule = findings.rule ?? .flowControl
    }
    addSnapshot(for: node, from: leading, to: &findings)
    addRows(for: [id], .acknowledgements(index: min(max(node.lastLogIndex, progress.match) + 1, last)), at: leader, to: &findings)
    // Only a heartbeat can resume replication, or update the node's commit index.
    let links: [Fault] =
      cluster.faults(on: Link(from: leader, to: id), [.append, .heartbeat])
      + cluster.faults(on: Link(from: id, to: leader), [.heartbeatResponse])
    findings.add(
      pendingWrites(of: id) + higherTerm(of: id, than: leading.currentHardState.term) + claims(cluster.faults(of: id) + links), to: id)
  }

  private func differences(of node: SimulatedNode, from leader: SimulatedNode, match: LogIndex) -> [Claim] {
    let (own, last): (LogIndex, LogIndex) = (node.lastLogIndex, leader.lastLogIndex)
    var found: [Claim] = own < match ? [.diskLostEntries(node: id, leader: leader.id, last: own, match: match)] : []
    if let index = cluster.firstConflict(of: id, with: leader.id) { found.append(.conflict(node: id, leader: leader.id, index: index)) }
    if own < last { found.append(.lacks(node: id, leader: leader.id, first: own + 1, last: last)) }
    guard node.lastLogPosition == leader.lastLogPosition else { return found }
    if match < last { return [.unacknowledged(node: id, leader: leader.id, last: last)] }
    let applied: LogIndex = node.application.appliedIndex
    if node.knownCommit < leader.knownCommit {
      // A crash loses the fast commit index, but not what the node has applied.
      found.append(.commitUnknown(node: id, leader: leader.id, index: leader.knownCommit, isApplied: applied >= leader.knownCommit))
    }
    if applied < node.knownCommit { found.append(.unapplied(node: id, commit: node.knownCommit, applied: applied)) }
    return found
  }

  private static func rule(behind difference: Claim) -> Rule? {
    switch difference {
    case .diskLostEntries: .durability
    case .conflict: .logMatching
    case .commitUnknown: .commitIndex
    default: nil
    }
  }

  private func addSnapshot(for node: SimulatedNode, from leader: SimulatedNode, to findings: inout Findings) {
    let compacted: LogIndex = leader.firstLogIndex - 1
    let isInAppend: Bool = cluster.messagesInFlight(.append).contains { $0.to == id && $0.carries(index: compacted) }
    guard node.lastLogIndex < compacted, !isInAppend else { return }
    findings.needs = [.needsSnapshot(node: id, leader: leader.id, compacted: compacted)]
    findings.rule = .snapshots
    let stored: Snapshot = leader.disk.snapshot()
    if !stored.confState.names(id) { findings.summary.append(.snapshotPredates(node: id, leader: leader.id, index: stored.index)) }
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
}
