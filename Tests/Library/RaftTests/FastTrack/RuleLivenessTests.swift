import Raft
import Testing

/// Rules L1 to L7: every proposal makes progress, and no proposal targets two indexes at once.
@Suite("Rules L1 to L7, liveness and identity") struct RuleLivenessTests {
  private func pending(_ script: ScriptedCluster, _ node: NodeID) -> [LogIndex] { script[node].fastStatus.pending.map(\.index) }

  private func proposals(_ script: ScriptedCluster, from node: NodeID, to other: NodeID) -> [Message] {
    script.sent.filter { $0.kind == .fastProposal && $0.from == node && $0.to == other }
  }

  @Test("L1: a proposer resends the same content ID at the same index until that index is known to be committed") func retransmits() throws
  {
    var script = try ScriptedCluster(3)
    try script.pass(.b, proposes: "2x")
    for _ in 0..<9 { script[.b].tick() }
    try script.observe()
    let sent = proposals(script, from: .b, to: .a)
    #expect(sent.count >= 3)
    #expect(Set(sent.map { $0.entries[0].content }).count == 1 && Set(sent.map { $0.entries[0].index }) == [2])
    try script.lead(.a, appends: "2z")
    try script.deliver(.append, from: .a, to: .b)
    #expect(pending(script, .b) == [2], "the index is covered but not yet committed")
    let before = proposals(script, from: .b, to: .a).count
    for _ in 0..<10 { script[.b].tick() }
    try script.observe()
    #expect(proposals(script, from: .b, to: .a).count == before + 1)
    #expect(proposals(script, from: .b, to: .a).allSatisfy { $0.entries[0].index == 2 })
  }

  @Test("L1: a rejection never moves a proposal to another index") func rejectionMovesNothing() throws {
    var script = try ScriptedCluster(3)
    try script.pass(.b, proposes: "2x")
    try script.lead(.a, appends: "2z")
    try script.deliver(.fastProposal, from: .b, to: .a)
    let refusal = try #require(script.sent.last { $0.kind == .fastVote && $0.reject && $0.to == .b })
    #expect(refusal.index == 2 && refusal.rejectHint == 3 && refusal.entries.map(\.data) == [Array("2z".utf8)])
    try script.deliver(.fastVote, from: .a, to: .b)
    #expect(pending(script, .b) == [2])
  }

  @Test("L1: once another value commits at its index, a proposal backs off and is retried at a later index with the same ID") func retried()
    throws
  {
    var script = try ScriptedCluster(3)
    try script.pass(.b, proposes: "2x")
    let name = try #require(script[.b].fastStatus.pending.first).content
    try script.lead(.a, appends: "2z")
    try script.append(term: 1, through: 2, to: .b, commit: 2)
    #expect(pending(script, .b) == [0])
    #expect(!script.sent.contains { $0.kind == .fastProposal && $0.entries[0].index == 3 })
    for _ in 0..<4 { script[.b].tick() }
    try script.observe()
    #expect(script.cluster.outcomes[1] == [.reproposed(content: name, from: 2, to: 3)])
    #expect(pending(script, .b) == [3])
    #expect(proposals(script, from: .b, to: .a).last?.entries.map(\.content) == [name])
    try script.deliver(.fastProposal, from: .b, to: .a)
    try script.deliver(.fastVote, from: .b, to: .a)
    try script.append(term: 1, through: 3, to: .b)
    try script.acknowledge(from: .b, to: .a)
    try script.append(term: 1, through: 3, to: .b, commit: 3)
    #expect(script.cluster.outcomes[1].last == .committed(content: name, index: 3))
    #expect(pending(script, .b) == [])
  }

  @Test("L1: a proposal stays at its index while the entry that covers it is uncommitted") func coveredOnly() throws {
    var script = try ScriptedCluster(3)
    try script.pass(.b, proposes: "2x")
    try script.pass(.b, proposes: "3x")
    for name in ["2z", "3z"] { try script.lead(.a, appends: name) }
    try script.append(term: 1, through: 3, to: .b, commit: 2)
    #expect(pending(script, .b) == [0, 3])
  }

  @Test("L1: if a snapshot hides the outcome, the proposal is reported as unknown and not retried") func unknown() throws {
    var script = try ScriptedCluster(3)
    try script.pass(.b, proposes: "2x")
    let name = try #require(script[.b].fastStatus.pending.first).content
    var message = Message(kind: .snapshot, from: .a, term: 1)
    message.snapshot = Snapshot(confState: ConfState(voters: [1, 2, 3]), index: 4, term: 1)
    try script.step(message, at: .b)
    #expect(script.cluster.outcomes[1] == [.unknown(content: name, index: 2)])
    for _ in 0..<9 { script[.b].tick() }
    try script.observe()
    #expect(proposals(script, from: .b, to: .a).count == 1)
  }

  @Test("L1: a proposer that becomes the leader commits its pending proposal exactly once") func proposerBecomesLeader() throws {
    var cluster = try TestCluster(3)
    try cluster[1].campaign()
    try cluster.settle()
    cluster.isLost = { $0.kind == .fastProposal || $0.kind == .fastVote }
    try cluster[2].propose(Array("x".utf8))
    try cluster.settle()
    try cluster[2].campaign()
    try cluster.settle()
    #expect(cluster[2].basicStatus.softState.role == .leader)
    cluster.isLost = { _ in false }
    try cluster.tick(10)
    for applied in cluster.applied { #expect(applied.count { $0.data == Array("x".utf8) } == 1) }
    #expect(cluster[2].fastStatus.pending.isEmpty)
  }

  @Test("L1, R11: a restarted proposer forgets its proposals and never reuses a content ID") func restarts() throws {
    var script = try ScriptedCluster(3)
    try script.pass(.b, proposes: "2x")
    let first = try #require(script[.b].fastStatus.pending.first).content
    try script.restart(.b)
    #expect(pending(script, .b) == [] && script.slots(.b) == "2x")
    script[.a].tick()
    try script.observe()
    try script.deliver(.heartbeat, from: .a, to: .b)
    try script.pass(.b, proposes: "3x")
    let second = try #require(script[.b].fastStatus.pending.first).content
    #expect(second.incarnation == first.incarnation + 1)
    #expect(pending(script, .b) == [3])
  }

  @Test("L2: a forwarded proposal gets its content ID from the leader, not from the proposer") func oneTrackPerContentID() throws {
    var script = try ScriptedCluster(3)
    script[.b].fastProposalsSuspended = true
    try script.pass(.b, proposes: "2x")
    #expect(script.sent.last { $0.kind == .propose }?.entries[0].content == ContentID.none)
    try script.deliver(.propose, from: .b, to: .a)
    #expect(script[.a].replica.log.entry(at: 2)?.content.node == .a)
    #expect(script.slots(.a) == "")
  }

  @Test("L3: the leader decides an overdue slot by itself, and fills the gaps before it") func overdue() throws {
    var script = try ScriptedCluster(5) { $0.rules.fastDecisionTicks = 4 }
    try script.propose("3x", to: .b)
    try script.votes(from: .b, to: .a)
    for _ in 0..<3 { script[.a].tick() }
    try script.observe()
    #expect(script.log(.a) == "1:N")
    script[.a].tick()
    try script.observe()
    #expect(script.log(.a) == "1:N 2:N 3x")
    #expect(script.sent.contains { $0.kind == .append && $0.entries.last?.data == Array("3x".utf8) })
  }

  @Test("L3: an overdue slot goes to the value with the most votes, including the leader's own") func overdueByPlurality() throws {
    var script = try ScriptedCluster(7)
    try script.propose("2y", to: .b)
    try script.propose("2x", to: .a, .c)
    try script.votes(from: .b, .c, to: .a)
    #expect(script.log(.a) == "1:N")
    for _ in 0..<2 { script[.a].tick() }
    try script.observe()
    #expect(script.log(.a) == "1:N 2x")
  }

  @Test("L3: each slot has its own timer, and overdue slots are decided together") func overdueTogether() throws {
    var script = try ScriptedCluster(5)
    func tick() throws {
      script[.a].tick()
      try script.observe()
    }
    try script.propose("2x", "3x", "4x", to: .b)
    try script.votes(from: .b, to: .a)
    try tick()
    try script.propose("5x", to: .b)
    try script.votes(from: .b, to: .a)
    try tick()
    #expect(script.log(.a) == "1:N 2x 3x 4x", "the timer of index 5 started a tick later")
    try tick()
    #expect(script.log(.a) == "1:N 2x 3x 4x 5x")
    let causes = script.decisions(.a).compactMap { decision in
      if case .decided(_, _, _, _, _, _, let cause) = decision { cause } else { nil }
    }
    #expect(causes == Array(repeating: .overdue(ticks: 2), count: 4))
  }

  @Test("L3: all pending slots are decided before a classic proposal is appended") func classicFollows() throws {
    var script = try ScriptedCluster(5)
    try script.propose("2x", "4x", to: .b)
    try script.votes(from: .b, to: .a)
    try script.lead(.a, appends: "5z")
    #expect(script.log(.a) == "1:N 2x 3:N 4x 5z")
  }

  @Test("L3: nothing is decided during a leadership transfer, and the timers resume afterwards") func transfer() throws {
    var script = try ScriptedCluster(3)
    try script.lead(.a, appends: "2z")
    script[.a].transferLeader(to: .c)
    try script.propose("3x", to: .a)
    try script.append(term: 1, through: 2, to: .b)
    try script.propose("3x", to: .b)
    try script.votes(from: .b, to: .a)
    for _ in 0..<9 { script[.a].tick() }
    try script.observe()
    #expect(script.log(.a) == "1:N 2z")
    for _ in 0..<4 { script[.a].tick() }
    try script.observe()
    #expect(script.log(.a) == "1:N 2z 3x")
  }

  @Test("L3: the limit on uncommitted entries also applies to the fast track, and pauses its timers") func limit() throws {
    var script = try ScriptedCluster(5) { $0.uncommittedEntriesSizeMax = 3 }
    try script.propose("2x", "3x", to: .a, .b, .c)
    try script.votes(from: .b, .c, to: .a)
    #expect(script.log(.a) == "1:N 2x")
    for _ in 0..<9 { script[.a].tick() }
    try script.observe()
    #expect(script.log(.a) == "1:N 2x")
    #expect(throws: RaftError.proposalDropped(.uncommittedTailFull(sizeInBytesMax: 3))) { try script[.a].propose([1, 2, 3]) }
    for node in [NodeID.b, .c] { try script.append(term: 1, through: 2, to: node) }
    try script.acknowledge(from: .b, .c, to: .a)
    #expect(script.log(.a) == "1:N 2x 3x")
  }

  @Test("L3: everything still commits when a fast quorum is unreachable", arguments: [(3, 1), (5, 2), (7, 3)], [1, 4, 64])
  func bareMajority(_ size: (Int, Int), _ window: Int) throws {
    var cluster = try TestCluster(size.0)
    try cluster[1].campaign()
    try cluster.settle()
    let down = NodeID(size.0 - size.1 + 1)...NodeID(size.0)
    cluster.isLost = { down.contains($0.from) || down.contains($0.to) }
    for number in 0..<window { try cluster[2].propose([UInt8(number)]) }
    try cluster.tick(12)
    #expect(cluster.applied[1].compactMap(\.data.first).sorted() == (0..<window).map { UInt8($0) })
    #expect(cluster[1].fastStatus.fast == 0)
  }
}
