import Raft
import Simulation

/// Tries to make a timed lease serve a stale read: renews the lease, cuts the leader off, elects a rival as early as the other nodes allow,
/// writes at the rival and reads at the old leader. Independent random faults almost never do all that within one lease.
extension RandomSchedule {
  private enum LeaseChallenge: CaseIterable { case delayedResponses, restarts, transfer, onlyRivalPromises, memberChange }

  /// How many events in 1000 start a challenge.
  private static let leaseChallengeRate: UInt64 = 15
  /// Enough message delays for a pre-vote, a vote, and a commit after a log repair.
  private static let electionDelays: Int = 8

  /// Sometimes runs a challenge. Returns the next input, or nil if none was run or the schedule has failed.
  mutating func challengeLease() -> Input? {
    guard happens(.isLeaseChallenged, Self.leaseChallengeRate), let leader: NodeID = cluster.leader else { return nil }
    let others: [NodeID] = cluster.nodes.filter { $0.isAlive && $0.id != leader }.map { $0.id }
    if others.isEmpty { return nil }
    let rival: NodeID = any(others, .leaseRival)
    prepare(any(LeaseChallenge.allCases, .leaseChallenge), leader: leader, rival: rival, others: others)
    cut(others.flatMap { Link.both(leader, $0) })
    if happens(.isLeaseClockAhead, 500) {
      for node in others { add(.tick(node)) }
    }
    electAsSoonAsPossible(rival)
    add(.put(node: rival, key: "k", value: nextValue()))
    deliverMessages(delays: Self.electionDelays)
    add(.read(node: leader, key: "k"))
    return failure == nil ? .heal : nil
  }

  private mutating func prepare(_ challenge: LeaseChallenge, leader: NodeID, rival: NodeID, others: [NodeID]) {
    renewLease()
    switch challenge {
    case .delayedResponses:
      add(.tick(nil))
      deliverMessages(delays: 1)
      cut(others.map { Link(from: leader, to: $0) })
      for _ in 0..<drawn(.leaseResponseDelay, below: UInt64(cluster.settings.electionTicks)) { add(.tick(nil)) }
      deliverMessages(delays: 1)
    case .restarts:
      for node in others {
        add(.crash(node, .now))
        add(.restart(node))
      }
    case .transfer:
      add(.transfer(to: rival))
      deliverMessages(delays: 1)
    case .onlyRivalPromises:
      // Let the promises of a minority end, so that the rival's own vote completes a quorum.
      let minority: ArraySlice<NodeID> = others.filter { $0 != rival }.prefix(others.count / 2)
      cut(minority.flatMap { Link.both(leader, $0) })
      for _ in 0..<cluster.settings.electionTicks { renewLease() }
    case .memberChange:
      if swarm.member > 0, let change: Input = membershipInput() { add(change) }
      deliverMessages(delays: 3)
    }
  }

  private mutating func renewLease() {
    add(.tick(nil))
    deliverMessages(delays: 2)
  }

  private mutating func electAsSoonAsPossible(_ rival: NodeID) {
    deliverMessages(delays: Self.electionDelays)
    for _ in 0...cluster.settings.electionTicks {
      add(.campaign(rival))
      deliverMessages(delays: Self.electionDelays)
      if cluster.leader == rival { return }
      add(.tick(nil))
    }
  }

  private mutating func cut(_ links: [Link]) {
    let open: [Link] = links.filter { !cluster.network.isCut($0) }
    if !open.isEmpty { add(.cut(open.sorted())) }
  }

  /// Completes all writes and delivers all deliverable messages, `delays` times over.
  mutating func deliverMessages(delays: Int) {
    for _ in 0..<delays {
      for node in cluster.nodes { persistAll(of: node.id) }
      for item in cluster.network.messages where cluster.network.status(of: item) == .inFlight { add(.deliver(item.number)) }
    }
  }
}
