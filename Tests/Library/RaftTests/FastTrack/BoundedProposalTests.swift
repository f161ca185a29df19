import Raft
import Testing

@Suite("Handover and expiry (E4)") struct HandoverTests {
  private func cluster(_ configure: (inout Config) -> Void = { _ in }) throws -> TestCluster {
    var cluster = try TestCluster(3) { config in
      config.rules.tune()
      config.preVote = true
      configure(&config)
    }
    try cluster[1].campaign()
    try cluster.settle()
    return cluster
  }

  private func content(of receipt: ProposalReceipt) throws -> ContentID {
    let content: ContentID? = if case .fast(let content) = receipt { content } else { nil }
    return try #require(content)
  }

  @Test("A loser commits once through the leader, and the tracker follows it", arguments: [false, true])
  func handsOver(isAsync: Bool) throws {
    var cluster = try cluster { $0.asyncStorageWrites = isAsync }
    var (tracker, outcomes) = (ProposalTracker(), [ProposalOutcome]())
    cluster.onReady = { if $0 == 3 { outcomes += tracker.outcomes(in: $1).map(\.1) } }
    try cluster[1].propose([1])
    let receipt = try cluster[3].propose([2])
    _ = tracker.follow(receipt, payload: [2])
    try cluster.settle()
    let forwarded = try #require(cluster.handovers.first?.receipt)
    #expect(forwarded.forwardedTo == 1)
    let handover = FastHandover(content: try content(of: receipt), lostIndex: 3, payload: [2], receipt: forwarded, term: 2)
    #expect(cluster.handovers == [handover] && outcomes == [.committed(4)])
    try cluster.tick(25)
    #expect(cluster.payloads(3) == [[1], [2]] && cluster[1].replica.log.lastIndex == 4 && cluster.outcomes[2].isEmpty)
  }

  @Test("Losers are forwarded in order, in messages within the size limit") func batches() throws {
    var cluster = try cluster { $0.sizePerMessageMax = 20 }
    var sizes: [Int] = []
    cluster.onReady = { sizes += $1.messages.filter { $0.kind == .propose }.map(\.entries.count) }
    try cluster[1].propose(batch: [[1], [2], [3]])
    let payloads = (UInt8(4)...6).map { [UInt8](repeating: $0, count: 12) }
    try cluster[3].propose(batch: payloads)
    try cluster.settle()
    #expect(cluster.payloads(1) == [[1], [2], [3]] + payloads && sizes == [1, 1, 1])
  }

  @Test("A proposer that has become the leader appends its loser itself") func asLeader() throws {
    var cluster = try cluster()
    cluster.isLost = { $0.kind == .fastProposal }
    let content = try content(of: try cluster[3].propose([2]))
    cluster[1].transferLeader(to: 3)
    try cluster.settle()
    let entry = try #require(cluster[3].replica.log.entry(at: 4))
    #expect(cluster.handovers.map(\.receipt) == [.appended(index: 4, term: 3, content: entry.content)])
    #expect(cluster.payloads(2) == [[2]] && entry.content != content)
  }

  @Test("A loser waits until its proposer knows a leader") func waitsForLeader() throws {
    var cluster = try cluster()
    cluster.isLost = { $0.to == 3 && $0.kind == .append }
    try cluster[1].propose([1])
    try cluster.settle()
    try cluster[3].propose([2])
    try cluster[3].forgetLeader()
    try cluster.settle()
    #expect(cluster[3].fastStatus.pending.map(\.index) == [0] && cluster.payloads(1) == [[1]])
    try cluster.tick()
    #expect(cluster[3].fastStatus.pending.isEmpty && cluster.payloads(1) == [[1], [2]])
  }

  @Test("An unanswered proposal expires after two election timeouts, and does not return") func expires() throws {
    var cluster = try cluster()
    cluster.isLost = { $0.to == 3 || $0.from == 3 }
    let content = try content(of: try cluster[3].propose([2]))
    try cluster.tick(19)
    #expect(cluster.outcomes[2].isEmpty)
    try cluster.tick()
    #expect(cluster.outcomes[2] == [.unknown(content: content, index: 3)])
    cluster.isLost = { _ in false }
    try cluster.tick(10)
    #expect(cluster[1].replica.log.lastIndex == 2 && cluster[3].fastStatus.slots.map(\.content) == [content])
    // The next proposal goes through the leader and covers the stale slot, so it needs no no-op below it.
    #expect(try cluster[3].propose([1]).forwardedTo == 1)
    try cluster.tick(4)
    #expect(cluster.payloads(3) == [[1]] && cluster[1].replica.log.lastIndex == 3 && cluster.handovers.isEmpty)
  }

  @Test("The setting may differ between nodes", arguments: [[3], [1, 2]] as [[NodeID]]) func mixed(enabled: [NodeID]) throws {
    var cluster = try cluster { $0.rules.boundsProposals = enabled.contains($0.id) }
    try cluster[1].propose([1])
    try cluster[3].propose([2])
    try cluster.tick(4)
    #expect(cluster.payloads(2) == [[1], [2]] && cluster.handovers.count == (enabled == [3] ? 1 : 0))
  }
}

@Suite("Only fresh proposals get votes (E5)") struct FreshSlotTests {
  private func script(_ count: Int = 5) throws -> ScriptedCluster { try ScriptedCluster(count) { $0.rules.boundsProposals = true } }

  /// The entries of a node's latest vote.
  private func lastVote(of node: NodeID, in script: ScriptedCluster) -> String {
    ScriptedCluster.text(script.sent.last { $0.kind == .fastVote && $0.from == node && !$0.reject }?.entries ?? [])
  }

  @Test("A slot is fresh for one election timeout after its proposal last arrived") func ages() throws {
    var script = try ScriptedCluster(3, learners: 1) { $0.rules.boundsProposals = true }
    try script.propose("2x", to: .d)
    for _ in 0..<9 { script[.d].tick() }
    try script.propose("3x", to: .d)
    #expect(lastVote(of: .d, in: script) == "2x 3x")
    script[.d].tick()
    try script.propose("4x", "2y", to: .d)
    #expect(lastVote(of: .d, in: script) == "3x 4x" && script.slots(.d) == "2x 3x 4x")
    try script.propose("2x", to: .d)
    #expect(lastVote(of: .d, in: script) == "2x")
  }

  @Test("A slot from storage gets no vote, but is kept and reported") func restarted() throws {
    var script = try script()
    try script.propose("2x", to: .b)
    try script.restart(.b)
    try script.step(Message(kind: .heartbeat, from: .a, term: 1), at: .b)
    try script.propose("2y", "3x", to: .b)
    #expect(lastVote(of: .b, in: script) == "3x")
    try script.campaign(.c)
    try script.ask(.b, for: .c)
    #expect(script.hints(of: .b, to: .c) == "2x 3x")
  }

  @Test("A deposed leader does not vote for its truncated entries") func demoted() throws {
    var script = try script(3)
    for name in ["p", "q", "r"] { try script.lead(.a, appends: name) }
    try script.campaign(.b)
    try script.ask(.c, for: .b)
    try script.win(.b, with: .c)
    try script.append(term: 2, through: 2, to: .a)
    #expect(script.slots(.a) == "q r" && lastVote(of: .a, in: script) == "")
  }

  @Test("Recovery stops at the first index without a majority, and the leader passes over its stale slots") func recovery() throws {
    var script = try script()
    try script.propose("2x", "4x", to: .b, .c)
    try script.propose("3x", to: .b)
    try script.campaign(.b)
    for voter in [NodeID.c, .d] { try script.ask(voter, for: .b) }
    try script.win(.b, with: .c, .d)
    for _ in 0..<5 { script[.b].tick() }
    #expect(script.log(.b) == "1:N 2x 3:N" && script.slots(.b) == "4x")
    try script.propose("5x", to: .b)
    #expect(script.log(.b) == "1:N 2x 3:N 4:N 5x" && script[.b].haltReason == nil)
  }

  @Test("A leader appends a proposal for the index of a stale slot straight to its log") func overStaleSlot() throws {
    var script = try script()
    try script.propose("4x", to: .b)
    try script.campaign(.b)
    for voter in [NodeID.c, .d] { try script.ask(voter, for: .b) }
    try script.win(.b, with: .c, .d)
    try script.propose("4y", to: .b)
    #expect(script.log(.b) == "1:N 2:N 3:N 4y")
  }
}
