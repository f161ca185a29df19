import Raft
import Testing

/// Regression tests for states in which a node stopped making progress.
extension RuleLivenessTests {
  @Test("R15, L3: recovered entries that were already applied don't count as uncommitted") func tailDoesNotDrift() throws {
    var script = try ScriptedCluster(3) { $0.uncommittedEntriesSizeMax = 5 }
    // Node A commits x at indexes 2 and 3 on the fast track while C's vote to elect B is in flight.
    try script.propose("2x", "3x", to: .b, .c)
    try script.campaign(.b)
    try script.ask(.c, for: .b)
    try script.propose("2x", "3x", to: .a)
    try script.votes(from: .b, .c, to: .a)
    #expect(script.fast(.a) == 3 && script[.a].basicStatus.applied == 3)
    // Node A receives only some of the entries that B recovered, so A's last log index is below its applied index.
    try script.win(.b, with: .c)
    try script.append(term: 2, through: 2, to: .a)
    #expect(script.log(.a) == "1:N 2x" && script.slots(.a) == "3x")
    try script.campaign(.a)
    try script.ask(.c, for: .a)
    try script.win(.a, with: .c)
    #expect(script.log(.a) == "1:N 2x 3x 4:N")
    try script.append(term: 3, through: 4, to: .c)
    try script.acknowledge(from: .c, to: .a)
    #expect(script.commit(.a) == 4 && script[.a].basicStatus.applied == 4)
    // No entries are uncommitted, so a four-byte proposal is within the limit on uncommitted bytes.
    try script.lead(.a, appends: "5xyz")
    #expect(script.log(.a) == "1:N 2x 3x 4:N 5xyz")
  }

  @Test("L1, L6: a proposal that lost its index is retargeted even if demoted slots extend beyond the window", arguments: [2, 4])
  func aimsBelowDemotedSlots(window: UInt64) throws {
    var script = try ScriptedCluster(3) { $0.fastWindow = window }
    try script.pass(.b, proposes: "2x")
    let name = try #require(script[.b].fastStatus.pending.first).content
    try script.campaign(.b)
    try script.ask(.a, for: .b)
    try script.ask(.c, for: .b)
    try script.win(.b, with: .c)
    for index in 4...9 { try script.lead(.b, appends: "\(index)x") }
    try script.campaign(.a)
    try script.ask(.c, for: .a)
    try script.win(.a, with: .c)
    try script.append(term: 3, through: 2, to: .c)
    try script.acknowledge(from: .c, to: .a)
    try script.append(term: 3, through: 2, to: .b, commit: 2)
    #expect(script.log(.b) == "1:N 2:N" && script.slots(.b) == "3:N 4x 5x 6x 7x 8x 9x")
    for _ in 0..<3 { script[.b].tick() }
    try script.observe()
    #expect(script.cluster.outcomes[1] == [.reproposed(content: name, from: 2, to: 2 + window)])
    // The retried proposal unblocks the log: once the leader receives it, the leader decides every lower index.
    try script.deliver(.fastProposal, from: .b, to: .a) { $0.entries[0].content == name && $0.entries[0].index > 2 }
    for _ in 0..<2 { script[.a].tick() }
    try script.observe()
    #expect(script[.a].replica.log.lastIndex == 2 + window && script[.a].replica.log.entry(at: 2 + window)?.content == name)
  }

  @Test("L1, L6: a proposal commits despite 700 demoted entries with no votes and no other proposers")
  func commitsDespiteLongTail() throws {
    var cluster = try TestCluster(3)
    try cluster[1].campaign()
    try cluster.settle()
    cluster.isLost = { $0.kind == .fastProposal || $0.kind == .fastVote }
    try cluster[2].propose(Array("x".utf8))
    try cluster.settle()
    cluster.isLost = { $0.from == 2 && $0.kind == .append }
    try cluster[2].campaign()
    try cluster.settle()
    for number in 0..<700 { try cluster[2].propose(Array("tail\(number)".utf8)) }
    cluster.isLost = { $0.kind == .fastVote || $0.kind == .fastProposal }
    try cluster[1].campaign()
    try cluster.settle()
    #expect(cluster[2].fastStatus.pending.map(\.index) == [0] && cluster[2].fastStatus.slots.count == 701)
    cluster.isLost = { _ in false }
    try cluster.tick(60)
    #expect(cluster[2].fastStatus.pending.isEmpty)
    for applied in cluster.applied { #expect(applied.count { $0.data == Array("x".utf8) } == 1) }
  }

  @Test("L1, L6: a rejection with a distant hint does not prevent retargeting") func distantRejection() throws {
    var script = try ScriptedCluster(3) { $0.fastWindow = 4 }
    try script.pass(.b, proposes: "2x")
    let name = try #require(script[.b].fastStatus.pending.first).content
    try script.lead(.a, appends: "2z")
    try script.append(term: 1, through: 2, to: .b, commit: 2)
    var refusal = Message(kind: .fastVote, index: 2)
    refusal.from = .c
    refusal.reject = true
    refusal.rejectHint = 1000
    try script.step(refusal, at: .b)
    for _ in 0..<4 { script[.b].tick() }
    try script.observe()
    #expect(script.cluster.outcomes[1] == [.reproposed(content: name, from: 2, to: 3)])
  }

  @Test("L1, L5: the log advances one window at a time towards a proposal beyond the leader's window") func beyondWindow() throws {
    var script = try ScriptedCluster(3) { $0.fastWindow = 2 }
    try script.propose("6x", to: .a)
    for _ in 0..<9 { script[.a].tick() }
    try script.observe()
    #expect(script.log(.a) == "1:N 2:N 3:N", "one window for each retransmission")
    try script.propose("6x", to: .a)
    for _ in 0..<2 { script[.a].tick() }
    try script.observe()
    #expect(script.log(.a) == "1:N 2:N 3:N 4:N 5:N")
    try script.propose("6x", to: .a)
    for _ in 0..<2 { script[.a].tick() }
    try script.observe()
    #expect(script.log(.a) == "1:N 2:N 3:N 4:N 5:N 6x")
  }
}
