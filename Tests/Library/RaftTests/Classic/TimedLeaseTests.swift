import Raft
import Testing

@Suite("Timed leases") struct TimedLeaseTests {
  /// A cluster in which node 1 has just renewed its lease.
  private func leased(_ count: Int = 3, learners: Int = 0, configure: (inout Config) -> Void = { _ in }) throws -> TestCluster {
    var cluster = try TestCluster(count, learners: learners, fast: false, start: .empty) { config in
      config.checkQuorum = true
      config.rules.usesTimedLeases = true
      configure(&config)
    }
    try cluster[1].campaign()
    try cluster.settle()
    try cluster.tick()
    return cluster
  }

  /// Whether node 1 would answer a read without asking another node.
  private func hasLease(_ cluster: TestCluster) -> Bool {
    var leader = cluster[1]
    leader.readIndex(context: [1])
    return !leader.ready().readStates.isEmpty
  }

  private func wouldVote(_ cluster: TestCluster) throws -> Bool {
    var voter = cluster[2]
    try voter.step(Message(kind: .vote, to: 2, from: 3, term: 9, logTerm: 8, index: 99))
    return voter.basicStatus.hardState.vote == 3
  }

  @Test("The margin covers one tick and 10% of drift") func margin() {
    #expect([2, 3, 10, 12, 100].map { Config.published(id: 1, electionTicks: $0).leaseTicks } == [0, 1, 8, 10, 90])
    #expect(throws: ConfigError.self) { try leased { $0.checkQuorum = false } }
  }

  @Test("T2: the lease ends eight ticks after the heartbeat was sent", arguments: [0, 5]) func duration(responseDelay: Int) throws {
    var cluster = try leased()
    cluster[1].tick()
    try cluster.drain()
    try cluster.hop()
    for _ in 0..<responseDelay { cluster[1].tickQuiesced() }
    try cluster.hop()
    for _ in responseDelay..<7 { cluster[1].tickQuiesced() }
    #expect(hasLease(cluster))
    cluster[1].tickQuiesced()
    #expect(!hasLease(cluster))
  }

  @Test("Without a lease a quorum confirms the read, which renews the lease", arguments: ReadOnlyOption.allCases)
  func fallBack(option: ReadOnlyOption) throws {
    var cluster = try leased { $0.readOnlyOption = option }
    cluster.isolate(1)
    try cluster.tick(8)
    #expect(!hasLease(cluster))
    cluster.isolate(nil)
    cluster[1].readIndex(context: [2])
    try cluster.settle()
    #expect(cluster.readStates[0].count == 1 && hasLease(cluster))
  }

  enum Disturbance: CaseIterable { case campaign, forgetLeader, restart, higherTerm }

  @Test("T1, T3: a follower keeps its promise for an election timeout", arguments: Disturbance.allCases)
  func promise(disturbance: Disturbance) throws {
    var cluster = try leased()
    switch disturbance {
    case .campaign: try cluster[2].campaign()
    case .forgetLeader: try cluster[2].forgetLeader()
    case .restart: try cluster.restart(1)
    case .higherTerm: try cluster.receive(.appendResponse, from: 3, to: 2, term: 9)
    }
    for _ in 0..<9 { cluster[2].tick() }
    #expect(cluster.role(2) == .follower)
    #expect(try !wouldVote(cluster))
    cluster[2].tickQuiesced()
    #expect(try wouldVote(cluster))
  }

  @Test("T4: an abandoned transfer ends the lease for the term, because it can still succeed") func transfer() throws {
    var cluster = try leased()
    cluster[1].transferLeader(to: 2)
    let delayed = try cluster.outbox(.timeoutNow)
    cluster.inFlight = []
    try cluster.tick(25)
    #expect(cluster.role(1) == .leader && !hasLease(cluster))
    cluster.inFlight = delayed
    try cluster.settle()
    #expect(cluster.role(2) == .leader)
  }

  @Test("T5: only a quorum of the current voters gives a lease", arguments: [ConfChangeTransition.auto, .jointExplicit])
  func membership(transition: ConfChangeTransition) throws {
    var cluster = try leased(learners: 1)
    cluster.isolate(3)
    try cluster.tick(8)
    #expect(hasLease(cluster))
    let removal = ConfChangeV2(transition: transition, changes: [ConfChangeSingle(kind: .removeNode, node: 2)])
    try cluster[1].proposeConfChange(.v2(removal))
    try cluster.settle()
    #expect(!hasLease(cluster))
  }

  @Test("Followers without the setting give no lease, and those with a shorter timeout a shorter one") func mixedSettings() throws {
    #expect(try !hasLease(leased { $0.rules.usesTimedLeases = $0.id == 1 }))
    var cluster = try leased { $0.electionTicks = $0.id == 1 ? 10 : 3 }
    #expect(hasLease(cluster))
    cluster[1].tickQuiesced()
    #expect(!hasLease(cluster))
  }
}
