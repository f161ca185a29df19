import Raft
import Testing

@Suite("Eager append (E1)") struct EagerAppendTests {
  @Test("The leader appends a proposal before any vote arrives, only with the setting", arguments: [true, false])
  func appendsAtOnce(isEager: Bool) throws {
    var script = try ScriptedCluster(5) { $0.rules.appendsEagerly = isEager }
    try script.propose("2x", to: .a)
    #expect(script.log(.a) == (isEager ? "1:N 2x" : "1:N"))
    #expect(script.sent.count { $0.kind == .append && $0.entries.last?.index == 2 } == (isEager ? 4 : 0))
    #expect(script.decisions(.a).contains { if case .decided(2, _, _, _, _, _, .eager) = $0 { true } else { false } } == isEager)
    #expect(script[.a].replica.log.knownCommit == 1)
  }

  @Test("Votes that arrive after the append still commit it on the fast track") func votesCount() throws {
    var script = try ScriptedCluster(5) { $0.rules.appendsEagerly = true }
    try script.propose("2x", to: .a, .b, .c, .d)
    try script.votes(from: .b, .c, to: .a)
    #expect(script[.a].replica.log.knownCommit == 1)
    try script.votes(from: .d, to: .a)
    #expect(script.fast(.a) == 2 && script.commit(.a) == 1)
  }

  @Test("Votes for another value commit nothing, and the classic track commits the first arrival") func firstArrivalWins() throws {
    var script = try ScriptedCluster(4) { $0.rules.appendsEagerly = true }
    try script.propose("2x", to: .a)
    try script.propose("2y", to: .b, .c, .d)
    try script.votes(from: .b, .c, .d, to: .a)
    #expect(script.log(.a) == "1:N 2x" && script[.a].replica.log.knownCommit == 1)
    for node in [NodeID.b, .c] { try script.append(term: 1, through: 2, to: node) }
    try script.acknowledge(from: .b, .c, to: .a)
    #expect(script.commit(.a) == 2 && script.log(.b) == "1:N 2x")
  }

  @Test("Proposals that arrive early wait in their slots and are appended with the one before them") func consecutiveSlots() throws {
    var script = try ScriptedCluster(3) { $0.rules.appendsEagerly = true }
    try script.propose("3x", "4x", "6x", to: .a)
    #expect(script.log(.a) == "1:N")
    try script.propose("2x", to: .a)
    #expect(script.log(.a) == "1:N 2x 3x 4x" && script.slots(.a) == "6x")
  }

  @Test("Nothing is appended during a leadership transfer or beyond the uncommitted size limit") func limits() throws {
    var transferring = try ScriptedCluster(3) { $0.rules.appendsEagerly = true }
    try transferring[.a].requestLeaderTransfer(to: .b)
    try transferring.propose("2x", to: .a)
    #expect(transferring.log(.a) == "1:N")

    var limited = try ScriptedCluster(3) { ($0.rules.appendsEagerly, $0.uncommittedEntriesSizeMax) = (true, 2) }
    try limited.propose("2x", "3x", to: .a)
    #expect(limited.log(.a) == "1:N 2x")
    try limited.append(term: 1, through: 2, to: .b)
    try limited.acknowledge(from: .b, to: .a)
    #expect(limited.log(.a) == "1:N 2x 3x")
  }
}
