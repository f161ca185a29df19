import Raft
import Testing

/// Node 5 leads five nodes, and then crashes.
@Suite("The offer of moves (E10.2, E10.3)") struct MoveOfferTests {
  private func cluster(mutants: BrokenRules = [], _ configure: (inout Config) -> Void = { _ in }) throws -> TestCluster {
    var cluster = try TestCluster(5, mutants: mutants) { config in
      config = .recommended(id: config.id)
      config.checkQuorum = false
      config.preVote = false
      config.rules.yieldsUnderContention = false
      configure(&config)
    }
    try cluster[5].campaign()
    try cluster.settle()
    return cluster
  }

  private func elect(_ leader: NodeID, in cluster: inout TestCluster, without down: [NodeID]) throws {
    cluster.isLost = { down.contains($0.to) || down.contains($0.from) }
    try cluster[leader].campaign()
    try cluster.settle()
  }

  /// Whether node 3 proposes on the fast track. Either way, its write must survive a collision without a handover.
  private func proposesFast(_ cluster: TestCluster, leader: NodeID = 1) throws -> Bool {
    var cluster = cluster
    try cluster[leader].propose([1])
    let receipt = try cluster[3].propose([2])
    try cluster.settle(hopsMax: 4)
    #expect(cluster.payloads(3) == [[1], [2]] && cluster.handovers.isEmpty)
    return if case .fast = receipt { true } else { false }
  }

  /// Restarts a node as release 0.8, which neither allows moves nor follows rule E10.1.
  private func downgrade(_ id: NodeID, in cluster: inout TestCluster, boundsProposals: Bool = true) throws {
    var config = cluster[id].replica.config
    config.rules.movesLosers = false
    config.rules.avoidsDelays = false
    config.rules.boundsProposals = boundsProposals
    cluster[id] = try RawNode(underTest: config, storage: cluster[id].storage, mutants: [.movedEntryRecovered])
  }

  @Test("One leader after another offers moves while the first is down") func inherited() throws {
    var cluster = try cluster()
    for leader: NodeID in [1, 2] {
      try elect(leader, in: &cluster, without: [5])
      #expect(try proposesFast(cluster, leader: leader))
    }
  }

  @Test("Without a fast quorum there is no offer, until one of the absent returns", arguments: [false, true])
  func twoDown(isBroken: Bool) throws {
    var cluster = try cluster(mutants: isBroken ? [.movesOfferedWithoutQuorum] : [])
    try elect(1, in: &cluster, without: [4, 5])
    #expect(try proposesFast(cluster) == isBroken)
    cluster.isLost = { $0.to == 5 || $0.from == 5 }
    try cluster.tick()
    #expect(try proposesFast(cluster))
  }

  @Test("With the rules of 0.11, a member that never allowed moves prevents them while it is down", arguments: [false, true])
  func neverAllowed(isBroken: Bool) throws {
    var cluster = try cluster(mutants: isBroken ? [.silenceAllowsMoves] : []) {
      $0.rules.legacy = Legacy(release: .release11)
      $0.rules.movesLosers = $0.id != 5
    }
    try elect(1, in: &cluster, without: [5])
    #expect(try proposesFast(cluster) == isBroken)
  }

  @Test("A member that answers without the setting ends the offer, until another leader is elected", arguments: [false, true])
  func objection(isBroken: Bool) throws {
    var cluster = try cluster(mutants: isBroken ? [.movesOfferedDespiteObjection] : [])
    try elect(1, in: &cluster, without: [5])
    try downgrade(5, in: &cluster)
    cluster.isLost = { _ in false }
    try cluster.tick()
    #expect(try proposesFast(cluster) == isBroken)
    try elect(2, in: &cluster, without: [5])
    #expect(try proposesFast(cluster, leader: 2))
  }

  @Test("A silent new member does not end the offer, even if a fast quorum now needs it", arguments: [false, true])
  func added(isVoter: Bool) throws {
    var cluster = try cluster()
    try elect(1, in: &cluster, without: [5])
    let change = ConfChangeSingle(kind: isVoter ? .addNode : .addLearnerNode, node: 6)
    try cluster[1].proposeConfChange(.v2(ConfChangeV2(changes: [change])))
    try cluster.settle()
    try #require(cluster[3].replica.tracker.progress[6] != nil)
    cluster.applied = cluster.applied.map { _ in [] }
    #expect(try proposesFast(cluster))
  }

  /// This is why nodes of releases before 0.9 must not run beside this one.
  @Test("An older member that has demoted a moved entry commits it a second time, but only without rule E5", arguments: [true, false])
  func demotedByOlderRelease(boundsProposals: Bool) throws {
    var cluster = try cluster { $0.sizePerMessageMax = 0 }
    try elect(1, in: &cluster, without: [5])
    try downgrade(5, in: &cluster, boundsProposals: boundsProposals)
    // Nodes 2 and 3 hold the loser at index 4. Only nodes 1 and 5 get the winner and the moved entry.
    cluster.isLost = { $0.kind != .fastProposal }
    try cluster[1].propose([1])
    try cluster[4].propose([2])
    try cluster.settle()
    cluster.isLost = { Set([$0.from, $0.to]) != [1, 5] }
    cluster[1].tick()
    try cluster.settle()
    // Node 2 recovers the loser, and replicates it without its no-op.
    cluster.isLost = { $0.to == 1 || $0.to == 5 && $0.kind == .vote || $0.kind == .append && $0.entries.last?.index != 4 }
    try cluster[2].campaign()
    try cluster.settle()
    try #require(cluster[5].storage.slots.map(\.content.isMoved) == [true])
    try elect(5, in: &cluster, without: [1, 2])
    #expect(cluster[5].replica.role == .leader && cluster.payloads(4) == (boundsProposals ? [[2]] : [[2], [2]]))
  }
}
