import Raft

extension Cluster {
  /// Tells a node to start an election.
  mutating func campaign(_ id: NodeID) {
    guard let position = runningPosition(of: id) else { return }
    draft.add(.campaignAsked(id))
    let count = draft.facts.count
    attempt(at: position) { node throws(RaftError) in try node.campaign() }
    if draft.facts.count == count { denyCampaign(at: position) }
  }

  /// Tells the leader, or the node that is named, to hand over its leadership.
  mutating func transfer(to id: NodeID, from asked: NodeID? = nil) {
    guard let (leader, position) = self.asked(asked) else { return }
    draft.add(.transferAsked(from: leader, to: id))
    let (former, count) = (successor(at: position), draft.facts.count)
    attempt(at: position) { node throws(RaftError) in node.transferLeader(to: id) }
    noteReplaced(successor: former, at: position, factCount: count)
    if draft.facts.count == count { deny(at: position) { $0.denialOfTransfer(to: id) } }
    if draft.facts.count == count { notePassing(of: .transferLeader, at: position) }
  }

  /// Makes a node forget who leads.
  mutating func forgetLeader(_ id: NodeID) {
    guard let position = runningPosition(of: id) else { return }
    draft.add(.forgetAsked(id))
    let standing = inspect(position) { NodeStanding($0.replica) }
    let leader = standing?.leader ?? noNode
    let denial = inspect(position) { $0.replica.denialOfForgetting() }
    attempt(at: position) { node throws(RaftError) in try node.forgetLeader() }
    let hasForgotten = leader != noNode && inspect(position) { $0.replica.leader == noNode } == true
    if hasForgotten {
      draft.add(.forgot(id, leader: leader, leaseTicks: standing?.isVoter == true ? standing?.leaseTicks : nil))
    } else if let denial {
      draft.add(.denied(id, denial))
    }
  }

  /// Stops or allows new fast proposals at all nodes (rule R17).
  mutating func switchFastProposals(_ isOn: Bool) {
    fastProposalsOn = isOn
    draft.add(.fastProposalsSwitched(isOn))
    for position in nodes.indices { nodes[position].raft?.raw.fastProposalsSuspended = !isOn }
  }

  /// Whom a node is handing over to, where somebody watches.
  mutating func successor(at position: Int) -> NodeID? {
    settings.recordsDecisions ? inspect(position) { $0.replica.transferee }?.ifAny : nil
  }

  /// Says so when a request for a transfer has ended the one before it. One that names the leader itself does that too.
  mutating func noteReplaced(successor former: NodeID?, at position: Int, factCount: Int) {
    guard let former, inspect(position, { $0.replica.role == .leader && $0.replica.transferee != former }) == true else { return }
    draft.insert(.transferReplaced(nodes[position].id, former: former), at: factCount)
  }

  /// Who is asked for what only a leader can do: the node that is named, or else whoever leads.
  private mutating func asked(_ id: NodeID?) -> (NodeID, Int)? {
    if let id { return runningPosition(of: id).map { (id, $0) } }
    guard let leader, let position = position(of: leader) else {
      noteImpossible("nobody leads")
      return nil
    }
    return (leader, position)
  }

  /// Proposes a membership change at the leader, and starts the nodes that are new in it.
  mutating func changeMembers(_ changes: [MemberChange], _ confChange: AnyConfChange, at asked: NodeID? = nil, fact: (NodeID) -> Fact) {
    let last = NodeID(ClusterSettings.nodeCountMax)
    if changes.contains(where: { !(1...last).contains($0.node) }) {
      return noteImpossible("a simulated cluster has the nodes S1 to \(nodeName(last)) only")
    }
    guard let (leader, position) = self.asked(asked) else { return }
    draft.add(fact(leader))
    let isNeedless = !changes.isEmpty && !confChange.asV2.entersJoint.useJoint && isNeedless(changes, at: position)
    for change in changes where change.kind != .remove && self.position(of: change.node) == nil { join(change.node) }
    // Joining may have moved the leader's place in the array.
    let place = self.position(of: leader) ?? position
    let (count, bytes) = (draft.facts.count, UInt64(confChange.encoded().data.count))
    attempt(at: place, proposing: bytes) { node throws(RaftError) in try node.proposeConfChange(confChange) }
    if draft.facts.count == count { notePassing(of: .propose, at: place) }
    // A change that is refused does not go through the log at all.
    let isAppended = draft.facts[count...].contains {
      if case .decision(leader, .appended(_, _, _, .confChange)) = $0 { true } else { false }
    }
    if isNeedless && isAppended { draft.insert(.unneeded(leader, .membership), at: count) }
  }

  /// Whether the members are already as they are to be, and no change is under way that would alter that.
  private mutating func isNeedless(_ changes: [MemberChange], at position: Int) -> Bool {
    // Who does not lead may know less of the membership than the leader, which is asked in the end.
    guard settings.recordsDecisions, let replica = inspect(position, { $0.replica }), replica.role == .leader else { return false }
    let (config, log) = (replica.tracker.config, replica.log)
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

  /// Starts a new node with an empty log. Like one that is told the founding members on its command line, it knows the membership that
  /// the cluster began with, and learns all later changes from the log; of a bootstrapped cluster it knows nothing but what the log says.
  private mutating func join(_ id: NodeID) {
    let place = nodes.firstIndex { $0.id > id } ?? nodes.count
    nodes.insert(SimulatedNode(id: id, confState: storedConfState), at: place)
    start(at: place)
    draft.add(.joined(id))
    pump(at: place)
  }
}
