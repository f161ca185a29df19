import Raft

extension Cluster {
  /// Asks a node to start an election.
  mutating func campaign(_ id: NodeID) {
    guard let position = runningPosition(of: id) else { return }
    draft.add(.campaignAsked(id))
    let count = draft.facts.count
    attempt(at: position) { node throws(RaftError) in try node.campaign() }
    if draft.facts.count == count { denyCampaign(at: position) }
  }

  /// Asks the given node, or the current leader if nil, to transfer leadership.
  mutating func transfer(to id: NodeID, from asked: NodeID? = nil) {
    guard let (leader, position) = self.asked(asked) else { return }
    draft.add(.transferAsked(from: leader, to: id))
    let former = successor(at: position)
    let count = draft.facts.count
    attempt(at: position) { node throws(RaftError) in node.transferLeader(to: id) }
    noteReplaced(successor: former, at: position, factCount: count)
    if draft.facts.count == count { recordRejection(at: position) { $0.transferRejectionReason(to: id) } }
    if draft.facts.count == count { noteForwarding(of: .transferLeader, at: position) }
  }

  mutating func forgetLeader(_ id: NodeID) {
    guard let position = runningPosition(of: id) else { return }
    draft.add(.forgetAsked(id))
    let summary = inspect(position) { NodeStateSummary($0.replica) }
    let leader = summary?.leader ?? noNode
    let rejection = inspect(position) { $0.replica.forgetLeaderRejectionReason() }
    attempt(at: position) { node throws(RaftError) in try node.forgetLeader() }
    let hasForgotten = leader != noNode && inspect(position) { $0.replica.leader == noNode } == true
    if hasForgotten {
      draft.add(.forgot(id, leader: leader, leaseTicks: summary?.isVoter == true ? summary?.leaseTicks : nil))
    } else if let rejection {
      draft.add(.denied(id, rejection))
    }
  }

  /// Enables or suspends new fast proposals on all nodes (rule R17).
  mutating func switchFastProposals(_ isOn: Bool) {
    fastProposalsOn = isOn
    draft.add(.fastProposalsSwitched(isOn))
    for position in nodes.indices { nodes[position].raft?.raw.fastProposalsSuspended = !isOn }
  }

  /// Returns the target of the node's leadership transfer, if any. Always nil if decisions are not being recorded.
  mutating func successor(at position: Int) -> NodeID? {
    settings.recordsDecisions ? inspect(position) { $0.replica.transferee }?.ifAny : nil
  }

  /// Adds a `transferReplaced` fact to the current event if a new transfer request aborted the leadership transfer to the node `former`.
  /// The fact is also added if the target of the new request is the current leader.
  mutating func noteReplaced(successor former: NodeID?, at position: Int, factCount: Int) {
    guard let former, inspect(position, { $0.replica.role == .leader && $0.replica.transferee != former }) == true else { return }
    draft.insert(.transferReplaced(nodes[position].id, former: former), at: factCount)
  }

  /// Returns the ID and array position of the node that should handle a leader-only request: `id`, or the current leader if `id` is nil.
  private mutating func asked(_ id: NodeID?) -> (NodeID, Int)? {
    if let id { return runningPosition(of: id).map { (id, $0) } }
    guard let leader, let position = position(of: leader) else {
      noteImpossible("there is no leader")
      return nil
    }
    return (leader, position)
  }

  /// Proposes a membership change at the leader and starts any new nodes that it adds.
  mutating func changeMembers(_ changes: [MemberChange], _ confChange: AnyConfChange, at asked: NodeID? = nil, fact: (NodeID) -> Fact) {
    let last = NodeID(ClusterSettings.nodeCountMax)
    if changes.contains(where: { !(1...last).contains($0.node) && self.position(of: $0.node) == nil }) {
      return noteImpossible("a simulated cluster can only have the nodes S1 to \(nodeName(last))")
    }
    guard let (leader, position) = self.asked(asked) else { return }
    draft.add(fact(leader))
    let isRedundantChange = !changes.isEmpty && !confChange.asV2.entersJoint.useJoint && isRedundantChange(changes, at: position)
    for change in changes where change.kind != .remove && self.position(of: change.node) == nil { join(change.node) }
    // Inserting new nodes may have changed the leader's position in the array.
    let place = self.position(of: leader) ?? position
    let count = draft.facts.count
    let bytes = UInt64(confChange.encoded().data.count)
    attempt(at: place, proposing: bytes) { node throws(RaftError) in try node.proposeConfChange(confChange) }
    if draft.facts.count == count { noteForwarding(of: .propose, at: place) }
    // Report the change as redundant only if the leader accepted it. A rejected change is never appended to the log.
    let isAppended = draft.facts[count...].contains {
      if case .decision(leader, .appended(_, _, _, .confChange)) = $0 { true } else { false }
    }
    if isRedundantChange && isAppended { draft.insert(.unneeded(leader, .membership), at: count) }
  }

  /// Returns whether the configuration already matches the changes and no other change is pending.
  private mutating func isRedundantChange(_ changes: [MemberChange], at position: Int) -> Bool {
    // Only the leader can tell whether a change is redundant. A follower's configuration may be stale, and the follower forwards the
    // proposal to the leader anyway.
    guard settings.recordsDecisions, let replica = inspect(position, { $0.replica }), replica.role == .leader else { return false }
    let config = replica.tracker.config
    let log = replica.log
    let isUnderWay =
      log.applied < log.lastIndex && (log.applied + 1...log.lastIndex).contains { log.entry(at: $0)?.kind.isConfChange == true }
    guard !config.voters.isJoint, !isUnderWay else { return false }
    let voters = config.voters.incoming.voters.ids
    return changes.allSatisfy { change in
      switch change.kind {
      case .add: voters.contains(change.node)
      case .learner: config.learners.contains(change.node)
      case .remove: !voters.contains(change.node) && !config.learners.contains(change.node)
      }
    }
  }

  /// Starts a new node with an empty log. The node is given the initial configuration, as if by a command-line option, and learns later
  /// changes from the log. In a bootstrapped cluster, the node learns the initial configuration from the log too.
  private mutating func join(_ id: NodeID) {
    let place = nodes.firstIndex { $0.id > id } ?? nodes.count
    nodes.insert(SimulatedNode(id: id, confState: storedConfState), at: place)
    start(at: place)
    draft.add(.joined(id))
    pump(at: place)
  }
}
