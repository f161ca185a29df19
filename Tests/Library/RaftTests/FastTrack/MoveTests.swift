import Raft
import Testing

/// Node 1 leads term 2, and its no-op is at index 2. It writes [1] at index 3, for which node 3 proposes [2].
@Suite("The leader moves the loser of a collision (E10)") struct MoveTests {
  private let loser = ContentID(node: 3, incarnation: 1, sequence: 1)

  private func cluster(_ count: Int = 3, _ configure: (inout Config) -> Void = { _ in }) throws -> TestCluster {
    var cluster = try TestCluster(count) { config in
      config = .recommended(id: config.id)
      config.checkQuorum = false
      config.rules.yieldsUnderContention = false
      configure(&config)
    }
    try cluster[1].campaign()
    try cluster.settle()
    return cluster
  }

  /// Returns the loser's proposal to the leader, which is in flight.
  @discardableResult
  private func collide(_ cluster: inout TestCluster) throws -> Message {
    try cluster[1].propose([1])
    try cluster[3].propose([2])
    try cluster.drain()
    return try #require(cluster.inFlight.first { $0.kind == .fastProposal && $0.to == 1 })
  }

  private func compact(_ node: inout RawNode<MemoryStorage>) throws {
    let index = node.compactionIndexMax
    try node.storage.createSnapshot(at: index, confState: ConfState(voters: [1, 2, 3]), data: [])
    try node.storage.compact(to: index)
  }

  @Test("The loser commits after three delays, and is reported and applied under its own ID", arguments: [false, true])
  func moves(isAsync: Bool) throws {
    var cluster = try cluster(5) { $0.asyncStorageWrites = isAsync }
    var tracker = ProposalTracker()
    var outcomes: [ProposalOutcome] = []
    cluster.onReady = { if $0 == 3 { outcomes += tracker.outcomes(in: $1).map(\.1) } }
    _ = tracker.follow(.fast(loser), payload: [2])
    try collide(&cluster)
    try cluster.settle(hopsMax: 3)
    #expect(outcomes == [.committed(4)])
    try cluster.tick(25)
    #expect(cluster.outcomes[2] == [.committed(content: loser, index: 4)] && cluster.handovers.isEmpty)
    #expect(cluster.applied.allSatisfy { $0.last?.content == loser } && cluster.payloads(1) == [[1], [2]])
    #expect(cluster[1].replica.log.entry(at: 4)?.content.description == "3.1.1*")
  }

  @Test("One member without the setting, or without one that it needs, prevents the offer", arguments: [false, true])
  func mixed(lacksEagerAppend: Bool) throws {
    var cluster = try cluster { config in
      config.rules.avoidsDelays = false
      guard config.id == 2 else { return }
      if lacksEagerAppend { config.rules.appendsEagerly = false } else { config.rules.movesLosers = false }
    }
    #expect(try collide(&cluster).moveTerm == 0)
    try cluster.settle()
    #expect(cluster.handovers.count == 1 && cluster.payloads(1) == [[1], [2]])
  }

  @Test("A leader that has withdrawn its offer refuses, and keeps to that when it offers again") func withdrawn() throws {
    var cluster = try cluster()
    let proposal = try collide(&cluster)
    try cluster[1].step(Message(kind: .heartbeatResponse, to: 1, from: 2, term: 2, fastPath: true))
    try cluster.settle()
    #expect(cluster.handovers.count == 1 && cluster[3].replica.proposer.isMoveOffered)
    try cluster[1].step(proposal)
    try cluster.settle()
    #expect(cluster.payloads(1) == [[1], [2]])
  }

  @Test("A silent new member ends the offer only with the rules of 0.11", arguments: [Release.release11, .current])
  func newMember(release: Release) throws {
    var cluster = try cluster {
      $0.rules.avoidsDelays = false
      $0.rules.legacy.release = release
    }
    try cluster[1].proposeConfChange(.v2(ConfChangeV2(changes: [ConfChangeSingle(kind: .addLearnerNode, node: 4)])))
    try cluster.settle()
    #expect(try collide(&cluster).moveTerm == (release == .current ? 2 : 0))
  }

  @Test("A duplicate is not moved again, even after a compaction and many later moves", arguments: [0, 6])
  func once(laterBatchCount: Int) throws {
    var cluster = try cluster()
    let proposal = try collide(&cluster)
    try cluster.settle()
    for _ in 0..<laterBatchCount {
      for node: NodeID in [1, 3] { try cluster[node].propose(batch: Array(repeating: [9], count: 200)) }
      try cluster.settle()
    }
    try compact(&cluster[1])
    try cluster[1].step(proposal)
    try cluster.drain()
    #expect(!cluster.inFlight.contains { $0.isMoveRefusal } && cluster.handovers.isEmpty)
    #expect(cluster[1].replica.log.lastIndex == 4 + 400 * laterBatchCount)
  }

  @Test("A full log delays the move, without a retransmission") func fullLog() throws {
    var cluster = try cluster { $0.uncommittedEntriesSizeMax = 1 }
    try collide(&cluster)
    try cluster.hop()
    #expect(cluster[1].replica.log.lastIndex == 3)
    try cluster.settle()
    #expect(cluster.outcomes[2] == [.committed(content: loser, index: 4)])
  }

  @Test("The proposer hands over only once a later term has committed", arguments: [false, true])
  func laterTerm(isCutOffFromLeader: Bool) throws {
    var cluster = try cluster()
    cluster.isLost = { $0.kind == .fastProposal }
    try collide(&cluster)
    try cluster.tick(2)
    #expect(cluster[3].replica.log.committed == 3 && cluster.handovers.isEmpty)
    cluster.isLost = { isCutOffFromLeader && $0.from == 2 && $0.to == 3 }
    cluster[1].transferLeader(to: 2)
    try cluster.settle()
    if isCutOffFromLeader { try cluster.tick(6) }
    #expect(cluster.handovers.count == 1 && cluster.payloads(2) == [[1], [2]])
  }

  @Test("A moved entry that a snapshot hides is never handed over") func snapshot() throws {
    var cluster = try cluster()
    cluster.isLost = { $0.to == 3 && $0.kind == .append }
    try collide(&cluster)
    try cluster.tick(2)
    #expect(cluster[3].replica.proposer.pending.first?.move.hasLostIndex == true)
    cluster[1].transferLeader(to: 2)
    try cluster.settle()
    try compact(&cluster[2])
    cluster.isLost = { _ in false }
    try cluster.tick(25)
    #expect(cluster.outcomes[2] == [.unknown(content: loser, index: 3)] && cluster.payloads(2) == [[1], [2]])
  }

  @Test("A moved entry in an older release's slots, reports or votes is ignored, whatever the settings") func olderRelease() throws {
    let demoted = Entry(term: 1, index: 2, insertedBy: .self, content: loser.moved, data: [2])
    var cluster = try TestCluster(3)
    try cluster[1].storage.write(StorageWrite(slotWrites: [.insert(demoted)]))
    try cluster.restart(0)
    try cluster[1].campaign()
    try cluster.drain()
    #expect(cluster[1].storage.slots.isEmpty)
    try cluster[1].step(Message(kind: .voteResponse, to: 1, from: 2, term: 2, entries: [demoted], fastPath: true))
    var vote = demoted
    vote.index = 3
    try cluster[1].step(Message(kind: .fastVote, to: 1, from: 2, term: 2, index: 3, entries: [vote], fastPath: true))
    try cluster.tick(5)
    #expect(cluster[1].replica.log.committed == 2 && cluster.payloads(1).isEmpty)
  }

  @Test("A pipeline returns to the fast track after a collision") func pipeline() throws {
    var cluster = try cluster(5)
    try cluster[1].propose([1])
    for number in UInt8(2)...12 {
      try cluster[3].propose([number])
      try cluster.drain()
      try cluster.hop()
    }
    try cluster.settle()
    #expect(cluster.payloads(1) == (1...12).map { [$0] })
    #expect(cluster[1].replica.log.allEntries.count { $0.content.isMoved } == 3)
  }
}
