import Raft
import Simulation

/// Tests moves (rule E10). A proposal loses its index, and it and its moved entry each reach only some nodes. Up to two elections follow.
extension RandomSchedule {
  /// How many events in 1000 start a challenge.
  private static let moveChallengeRate: UInt64 = 30

  /// Sometimes runs a challenge. Returns the next input, or nil if none was run or the schedule has failed.
  mutating func challengeMove() -> Input? {
    guard happens(.isMoveChallenged, Self.moveChallengeRate), let leader: NodeID = cluster.leader else { return nil }
    if offeredNodes.isEmpty { deliverMessages(delays: 3) }
    if offeredNodes.isEmpty { return nil }
    collide(any(offeredNodes, .loser), with: leader)
    replicateInPart(from: leader)
    for _ in 0..<drawn(.electionCountAfterMove, below: 3) { replaceLeader() }
    return failure == nil ? .tick(nil) : nil
  }

  private var offeredNodes: [NodeID] { cluster.nodes.filter { $0.raft?.replica.proposer.isMoveOffered == true }.map { $0.id } }

  private mutating func collide(_ loser: NodeID, with leader: NodeID) {
    add(.propose(node: leader, value: nextValue()))
    add(.propose(node: loser, value: nextValue()))
    persistAll(of: loser)
    if !happens(.isLoserLate, 200) { deliverAll(.fastProposal, from: loser, to: leader) }
    for node in cluster.nodes where node.id != leader && happens(.receivesLoser, 700, of: node.id.value) {
      deliverAll(.fastProposal, from: loser, to: node.id)
    }
  }

  private mutating func replicateInPart(from leader: NodeID) {
    for node in cluster.nodes where node.id != leader {
      let count = Int(drawn(.appendCount, below: 3, of: node.id.value))
      let appends = cluster.network.messages.filter { $0.message.kind == .append && $0.sender == leader && $0.message.to == node.id }
      for item in appends.prefix(count) where cluster.network.status(of: item) == .inFlight { add(.deliver(item.number)) }
      persistAll(of: node.id)
      deliverAll(.appendResponse, from: node.id, to: leader)
    }
  }

  private mutating func replaceLeader() {
    guard let leader: NodeID = cluster.leader, let rival: NodeID = rival(of: leader) else { return }
    add(.crash(leader, .now))
    add(.restart(leader))
    // With check-quorum, a node that still has a leader would not vote.
    for node in cluster.nodes where node.isAlive && cluster.settings.checkQuorum { add(.forgetLeader(node.id)) }
    electByMinimalQuorum(rival)
    replicateInPart(from: rival)
  }
}
