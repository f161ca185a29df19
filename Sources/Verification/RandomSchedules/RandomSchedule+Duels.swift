import Raft
import Simulation

/// Tests quorum intersection with a sequence of inputs called a duel. First, a minimal quorum commits a value. Then a second minimal quorum
/// elects a node that lacks the value, using voters that also lack it where possible. In the correct protocol, the two quorums share a node
/// that has the value. With a rule disabled, the quorums may not overlap, or the shared node's copy may be ignored.
extension RandomSchedule {
  /// Runs a duel: commits a value with a minimal quorum, then tries to elect a node that lacks the value. Returns the next input, or nil if
  /// there is no leader, no node can run against the leader, or the schedule has failed.
  mutating func duel() -> Input? {
    guard let leader = cluster.leader, isAlive(leader) else { return nil }
    if swarm.member > 0 && happens(.isMemberChangedFirst, 300) {
      if let change = happens(.isFirstChangeJoint, 500) ? reconfiguration() : membershipInput() {
        commitWithMinimalQuorum(change, with: leader)
      }
    }
    let proposer = happens(.proposer, 500) ? leader : liveNodesLaggingFirst(.proposer).last ?? leader
    commitWithMinimalQuorum(proposal(.isFirstProposalPut, at: proposer), with: leader)
    if happens(.isDuellingLeaderCrashed, 300) {
      add(.crash(leader, .now))
      if happens(.isDuellingLeaderRestarted, 700) { add(.restart(leader)) }
    }
    guard let rival = rival(of: leader) else { return nil }
    electByMinimalQuorum(rival)
    guard leads(rival) else { return failure == nil ? .tick(nil) : nil }
    coverage[.duel] += 1
    commitWithMinimalQuorum(.put(node: rival, key: "k", value: nextValue()), with: rival)
    // If the old leader has not learned of the new term, it keeps serving reads and proposals.
    if leads(leader) {
      add(.read(node: leader, key: "k"))
      commitWithMinimalQuorum(proposal(.isOldLeadersProposalPut, at: leader), with: leader)
    }
    return failure == nil ? .tick(nil) : nil
  }

  /// Applies the input, then exchanges messages between the leader and one node at a time until the leader commits an entry. The remaining
  /// nodes receive nothing.
  private mutating func commitWithMinimalQuorum(_ input: Input, with leader: NodeID) {
    let knownCommit = knownCommit(of: leader)
    add(input)
    // Choose at random whether the leader's own disk writes complete while these messages are delivered.
    let writes = happens(.isLeaderDurable, 700)
    if writes { persistAll(of: leader) }
    let nodes = liveNodesLaggingFirst(.committingOrder).filter { $0 != leader }
    for node in nodes { deliverAll(.propose, from: node, to: leader, writes: writes) }
    for _ in 0..<Self.rounds {
      for node in nodes where self.knownCommit(of: leader) <= knownCommit {
        for other in nodes where other != node && cluster.network.messages.contains(where: { $0.message.from == other }) {
          deliverAll(.fastProposal, from: other, to: node)
        }
        deliverAll(nil, from: leader, to: node)
        deliverAll(nil, from: node, to: leader, writes: writes)
      }
    }
  }

  /// Starts a campaign at `rival`, and delivers its vote requests to one voter at a time until `rival` wins.
  mutating func electByMinimalQuorum(_ rival: NodeID) {
    add(.campaign(rival))
    persistAll(of: rival)
    let voters = liveNodesLaggingFirst(.votingOrder).filter { $0 != rival }
    // With PreVote, the first round delivers only the pre-vote, so the real vote needs a second round.
    for _ in 0..<Self.rounds {
      for voter in voters where !leads(rival) {
        deliverAll(nil, from: rival, to: voter)
        deliverAll(nil, from: voter, to: rival)
      }
    }
  }

  /// The number of message round trips between the leader or candidate and each of the other nodes. Two are needed, because the first may
  /// do no more than bring the node's log up to date or complete a pre-vote.
  private static let rounds = 2

  /// Delivers the in-flight messages on a link, optionally of one kind only. If `writes` is true, also completes the receiver's writes.
  mutating func deliverAll(_ kind: MessageKind?, from sender: NodeID, to receiver: NodeID, writes: Bool = true) {
    let items = cluster.network.messages.filter { item in
      item.message.from == sender && item.message.to == receiver && (kind == nil || item.message.kind == kind)
    }
    for item in items where failure == nil && cluster.network.status(of: item) == .inFlight { apply(.deliver(item.number)) }
    if writes && !items.isEmpty { persistAll(of: receiver) }
  }

  /// Returns the live nodes in random order, starting with those that have no entry at the last committed index.
  func liveNodesLaggingFirst(_ draw: EventDraw) -> [NodeID] {
    let index = cluster.commits.lastIndex
    let ranks = cluster.nodes.filter { $0.isAlive }.map { node in
      let drawn = randomness.draw(.target, subject: draw.rawValue << 8 + node.id.value, ordinal: ordinal, below: 1 << 16)
      return (id: node.id, rank: (holds(node, index) ? 1 << 16 : 0) + drawn)
    }
    return ranks.sorted { ($0.rank, $0.id) < ($1.rank, $1.id) }.map { $0.id }
  }

  private func holds(_ node: SimulatedNode, _ index: LogIndex) -> Bool {
    guard let replica = node.raft?.replica else { return false }
    return replica.log.lastIndex >= index || replica.slots.entry(at: index) != nil
  }

  /// Picks a node to campaign against the leader, usually one that lacks the last committed entry.
  func rival(of leader: NodeID) -> NodeID? {
    let others = liveNodesLaggingFirst(.rivalOrder).filter { $0 != leader }
    return others.isEmpty ? nil : happens(.isRivalLeastUpToDate, 800) ? others[0] : any(others, .anyRival)
  }

  private mutating func proposal(_ draw: EventDraw, at node: NodeID) -> Input {
    happens(draw, 300) ? .put(node: node, key: "k", value: nextValue()) : .propose(node: node, value: nextValue())
  }

  private func leads(_ node: NodeID) -> Bool { cluster.running(node)?.replica.role == .leader }

  func knownCommit(of node: NodeID) -> LogIndex { cluster.running(node)?.replica.log.knownCommit ?? 0 }
}
