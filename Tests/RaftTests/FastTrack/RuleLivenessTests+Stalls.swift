import Raft
import Testing

/// Regression tests for states in which a node stopped making progress.
extension RuleLivenessTests {
  @Test("R15, L3: recovered entries that were already applied don't count as uncommitted") func tailDoesNotDrift() throws {
    var stage = try Stage(3) { $0.uncommittedEntriesSizeMax = 5 }
    // A fast-commits 2x and 3x while C's vote for B is in flight.
    try stage.propose("2x", "3x", to: .b, .c)
    try stage.campaign(.b)
    try stage.ask(.c, for: .b)
    try stage.propose("2x", "3x", to: .a)
    try stage.votes(from: .b, .c, to: .a)
    #expect(stage.fast(.a) == 3 && stage[.a].basicStatus.applied == 3)
    // A receives only part of what B recovered, so its log ends before its applied index.
    try stage.win(.b, with: .c)
    try stage.append(term: 2, through: 2, to: .a)
    #expect(stage.log(.a) == "1:N 2x" && stage.slots(.a) == "3x")
    try stage.campaign(.a)
    try stage.ask(.c, for: .a)
    try stage.win(.a, with: .c)
    #expect(stage.log(.a) == "1:N 2x 3x 4:N")
    try stage.append(term: 3, through: 4, to: .c)
    try stage.acknowledge(from: .c, to: .a)
    #expect(stage.commit(.a) == 4 && stage[.a].basicStatus.applied == 4)
    // Nothing is uncommitted, so a four-byte proposal fits.
    try stage.lead(.a, appends: "5xyz")
    #expect(stage.log(.a) == "1:N 2x 3x 4:N 5xyz")
  }

  @Test("L1, L6: a proposal that lost its index is retargeted even if demoted slots extend beyond the window", arguments: [2, 4])
  func aimsBelowDemotedSlots(window: UInt64) throws {
    var stage = try Stage(3) { $0.fastWindow = window }
    try stage.pass(.b, proposes: "2x")
    let name = try #require(stage[.b].fastStatus.pending.first).content
    try stage.campaign(.b)
    try stage.ask(.a, for: .b)
    try stage.ask(.c, for: .b)
    try stage.win(.b, with: .c)
    for index in 4...9 { try stage.lead(.b, appends: "\(index)x") }
    try stage.campaign(.a)
    try stage.ask(.c, for: .a)
    try stage.win(.a, with: .c)
    try stage.append(term: 3, through: 2, to: .c)
    try stage.acknowledge(from: .c, to: .a)
    try stage.append(term: 3, through: 2, to: .b, commit: 2)
    #expect(stage.log(.b) == "1:N 2:N" && stage.slots(.b) == "3:N 4x 5x 6x 7x 8x 9x")
    for _ in 0..<3 { stage[.b].tick() }
    try stage.observe()
    #expect(stage.cluster.outcomes[1] == [.reproposed(content: name, from: 2, to: 2 + window)])
    // The proposal advances the log: once the leader has it, it decides every lower index.
    try stage.deliver(.fastProposal, from: .b, to: .a) { $0.entries[0].content == name && $0.entries[0].index > 2 }
    for _ in 0..<2 { stage[.a].tick() }
    try stage.observe()
    #expect(stage[.a].replica.log.lastIndex == 2 + window && stage[.a].replica.log.entry(at: 2 + window)?.content == name)
  }

  @Test("L1, L6: a proposal commits despite 700 demoted entries with no votes and no other proposers")
  func commitsDespiteLongTail() throws {
    var cluster = try Ensemble(3)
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
    var stage = try Stage(3) { $0.fastWindow = 4 }
    try stage.pass(.b, proposes: "2x")
    let name = try #require(stage[.b].fastStatus.pending.first).content
    try stage.lead(.a, appends: "2z")
    try stage.append(term: 1, through: 2, to: .b, commit: 2)
    var refusal = Message(kind: .fastVote, index: 2)
    refusal.from = .c
    refusal.reject = true
    refusal.rejectHint = 1000
    try stage.step(refusal, at: .b)
    for _ in 0..<4 { stage[.b].tick() }
    try stage.observe()
    #expect(stage.cluster.outcomes[1] == [.reproposed(content: name, from: 2, to: 3)])
  }

  @Test("L1, L5: the log advances one window at a time towards a proposal beyond the leader's window") func beyondWindow() throws {
    var stage = try Stage(3) { $0.fastWindow = 2 }
    try stage.propose("6x", to: .a)
    for _ in 0..<9 { stage[.a].tick() }
    try stage.observe()
    #expect(stage.log(.a) == "1:N 2:N 3:N", "one window for each retransmission")
    try stage.propose("6x", to: .a)
    for _ in 0..<2 { stage[.a].tick() }
    try stage.observe()
    #expect(stage.log(.a) == "1:N 2:N 3:N 4:N 5:N")
    try stage.propose("6x", to: .a)
    for _ in 0..<2 { stage[.a].tick() }
    try stage.observe()
    #expect(stage.log(.a) == "1:N 2:N 3:N 4:N 5:N 6x")
  }
}
