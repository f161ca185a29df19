import Raft
import Simulation

/// Attacks direct commits (rule E6). A follower commits a write on as little evidence as it accepts, while the leader hears none of it.
/// Then a client reads elsewhere, or the nodes that lack the write elect a leader.
extension RandomSchedule {
  /// How many events in 1000 start a challenge.
  private static let directChallengeRate: UInt64 = 15
  /// How many seeds in 1000 have the setting on only some nodes.
  private static let mixedSettingRate: UInt64 = 300

  /// In some seeds, restarts some nodes without the setting.
  mutating func mixDirectSettings() {
    guard happens(.isDirectMixed, Self.mixedSettingRate) else { return }
    for node in cluster.nodes where happens(.lacksDirect, 400, of: node.id.value) {
      add(.configure(node.id, NodeSetting(.direct, 0)))
      add(.crash(node.id, .now))
      add(.restart(node.id))
    }
  }

  /// Sometimes runs a challenge. Returns the next input, or nil if none was run or the schedule has failed.
  mutating func challengeDirectCommit() -> Input? {
    guard happens(.isDirectChallenged, Self.directChallengeRate), let leader: NodeID = cluster.leader else { return nil }
    let followers: [NodeID] = cluster.nodes.filter { $0.isAlive && $0.id != leader }.map { $0.id }
    if followers.isEmpty { return nil }
    let proposer: NodeID = any(followers, .directProposer)
    deliverMessages(delays: 3)
    if swarm.member > 0 && happens(.isMemberChangedFirst, 400) { changeMembers(behind: proposer) }
    if happens(.isLeaderAhead, 300) {
      add(.propose(node: leader, value: nextValue()))
      deliverAll(.append, from: leader, to: proposer)
    }
    commitUnseen(by: leader, at: proposer)
    if happens(.isDirectCommitRead, 500) {
      readAtOnce(at: any([leader] + followers.filter { $0 != proposer }, .otherReader))
    } else if let rival: NodeID = rival(of: leader) {
      add(.crash(leader, .now))
      add(.restart(leader))
      electByMinimalQuorum(rival)
    }
    return failure == nil ? .tick(nil) : nil
  }

  /// Starts a membership change, which the proposer does not apply if its application can be paused.
  private mutating func changeMembers(behind proposer: NodeID) {
    guard let change: Input = happens(.isFirstChangeJoint, 500) ? reconfiguration() : membershipInput() else { return }
    if cluster.settings.hasSlowDisks && cluster.node(proposer)?.isApplicationHeld == false { add(.holdApplication(proposer, true)) }
    add(change)
    deliverMessages(delays: Int(drawn(.memberChangeDelays, below: 12)))
  }

  private mutating func commitUnseen(by leader: NodeID, at proposer: NodeID) {
    let sendsAppends: Bool = happens(.isDirectCommitAcknowledged, 500)
    let isLeaderDurable: Bool = happens(.isLeaderDurable, 700)
    add(.put(node: proposer, key: "k", value: nextValue()))
    persistAll(of: proposer)
    for kind in [MessageKind.propose, .fastProposal] { deliverAll(kind, from: proposer, to: leader, writes: isLeaderDurable) }
    deliverAll(nil, from: leader, to: proposer)
    let index: LogIndex = cluster.running(proposer)?.replica.log.lastIndex ?? 0
    for node in liveNodesLaggingFirst(.committingOrder) where node != leader && node != proposer {
      if knownCommit(of: proposer) >= index { return }
      deliverAll(.fastProposal, from: proposer, to: node)
      if sendsAppends { deliverAll(.append, from: leader, to: node) }
      deliverAll(nil, from: node, to: proposer)
    }
  }

  /// Reads, and delivers only the messages that the read needs.
  private mutating func readAtOnce(at node: NodeID) {
    add(.read(node: node, key: "k"))
    for kind in [MessageKind.readIndex, .heartbeat, .heartbeatResponse, .readIndexResponse] {
      for item in cluster.network.messages where item.message.kind == kind && cluster.network.status(of: item) == .inFlight {
        add(.deliver(item.number))
      }
    }
  }
}
