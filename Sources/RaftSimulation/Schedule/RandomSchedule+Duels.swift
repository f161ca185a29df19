import Raft

/// Duels: something is committed by as few nodes as it takes, and then somebody who lacks it is elected by as few as that takes, those first who
/// lack it too. With all rules the two quorums meet in a node that knows; with one missing they may not, or what that node knows does not count.
extension RandomSchedule {
  /// A leader and a rival, each with those who hear of it. Nothing for nil: there is no leader, or nobody who could be its rival.
  mutating func duel() -> Input? {
    guard let leader = cluster.leader, isAlive(leader) else { return nil }
    if swarm.member > 0 && happens(.isMemberChangedFirst, 300) {
      if let change = happens(.isFirstChangeJoint, 500) ? reconfiguration() : membershipInput() { commitBarely(change, with: leader) }
    }
    let proposer = happens(.proposer, 500) ? leader : ignorant(.proposer).last ?? leader
    commitBarely(proposal(.isFirstProposalPut, at: proposer), with: leader)
    if happens(.isDuellingLeaderCrashed, 300) {
      add(.crash(leader, .now))
      if happens(.isDuellingLeaderRestarted, 700) { add(.restart(leader)) }
    }
    guard let rival = rival(of: leader) else { return nil }
    elect(rival)
    guard leads(rival) else { return failure == nil ? .tick(nil) : nil }
    coverage[.duel] += 1
    commitBarely(.put(node: rival, key: "k", value: nextValue()), with: rival)
    // Whom nobody has told goes on too, and answers readers.
    if leads(leader) {
      add(.read(node: leader, key: "k"))
      commitBarely(proposal(.isOldLeadersProposalPut, at: leader), with: leader)
    }
    return failure == nil ? .tick(nil) : nil
  }

  /// Something is ordered, and messages go to and fro between its leader and one node after the other until it is committed. The rest hears of
  /// nothing.
  private mutating func commitBarely(_ input: Input, with leader: NodeID) {
    let frontier = frontier(of: leader)
    add(input)
    // Whether the leader's own disk keeps up.
    let writes = happens(.isLeaderDurable, 700)
    if writes { persistAll(of: leader) }
    let nodes = ignorant(.committingOrder).filter { $0 != leader }
    for node in nodes { pass(.propose, from: node, to: leader, writes: writes) }
    for _ in 0..<Self.rounds {
      for node in nodes where self.frontier(of: leader) <= frontier {
        for other in nodes where other != node && cluster.network.messages.contains(where: { $0.message.from == other }) {
          pass(.fastProposal, from: other, to: node)
        }
        pass(nil, from: leader, to: node)
        pass(nil, from: node, to: leader, writes: writes)
      }
    }
  }

  /// A node campaigns, and one after the other is asked until it is elected.
  private mutating func elect(_ rival: NodeID) {
    add(.campaign(rival))
    persistAll(of: rival)
    let voters = ignorant(.votingOrder).filter { $0 != rival }
    // A second time where a pre-vote goes before.
    for _ in 0..<Self.rounds {
      for voter in voters where !leads(rival) {
        pass(nil, from: rival, to: voter)
        pass(nil, from: voter, to: rival)
      }
    }
  }

  /// How often a node is heard for one purpose: what it lacks, or whether it would vote, comes first.
  private static let rounds = 2

  /// What is on its way from one node to another arrives, all or of one kind, and is written.
  private mutating func pass(_ kind: MessageKind?, from sender: NodeID, to receiver: NodeID, writes: Bool = true) {
    let items = cluster.network.messages.filter { item in
      item.message.from == sender && item.message.to == receiver && (kind == nil || item.message.kind == kind)
    }
    for item in items where failure == nil && cluster.network.status(of: item) == .inFlight { act(.deliver(item.number)) }
    if writes && !items.isEmpty { persistAll(of: receiver) }
  }

  /// The nodes that run, those first that hold nothing at the index that was committed last.
  private func ignorant(_ draw: EventDraw) -> [NodeID] {
    let index = cluster.commits.lastIndex
    let ranks = cluster.nodes.filter(\.isAlive).map { node in
      let drawn = randomness.draw(.target, subject: draw.rawValue << 8 + node.id.value, ordinal: ordinal, below: 1 << 16)
      return (id: node.id, rank: (holds(node, index) ? 1 << 16 : 0) + drawn)
    }
    return ranks.sorted { ($0.rank, $0.id) < ($1.rank, $1.id) }.map(\.id)
  }

  private func holds(_ node: SimulatedNode, _ index: LogIndex) -> Bool {
    guard let replica = node.raft?.replica else { return false }
    return replica.log.lastIndex >= index || replica.slots.entry(at: index) != nil
  }

  /// Mostly somebody who lacks what was committed last.
  private func rival(of leader: NodeID) -> NodeID? {
    let others = ignorant(.rivalOrder).filter { $0 != leader }
    return others.isEmpty ? nil : happens(.isRivalMostIgnorant, 800) ? others[0] : any(others, .anyRival)
  }

  private mutating func proposal(_ draw: EventDraw, at node: NodeID) -> Input {
    happens(draw, 300) ? .put(node: node, key: "k", value: nextValue()) : .propose(node: node, value: nextValue())
  }

  private func leads(_ node: NodeID) -> Bool { cluster.running(node)?.replica.role == .leader }

  private func frontier(of node: NodeID) -> LogIndex { cluster.running(node)?.replica.log.frontier ?? 0 }
}
