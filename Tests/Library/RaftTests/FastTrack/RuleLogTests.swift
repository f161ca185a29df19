import Raft
import Testing

/// Rules R6 to R10: classic commits, demotion after a conflict, and recovery after an election.
@Suite("Rules R6 to R10, from a classic commit to a recovery") struct RuleLogTests {
  @Test("R6: a classic quorum commits a value with too few fast votes") func classicCommit() throws {
    var script = try ScriptedCluster(5)
    try script.propose("2x", to: .a, .b, .c)
    try script.votes(from: .b, .c, to: .a)
    for node in [NodeID.b, .c] { try script.append(term: 1, through: 2, to: node) }
    try script.acknowledge(from: .b, .c, to: .a)
    #expect(script.commit(.a) == 2 && script.fast(.a) == 0)
    #expect(script.cluster.applied[0].map(\.index) == [1, 2])
  }

  @Test("R6: an entry of an older term commits only together with one of the leader's term") func ownTermOnly() throws {
    var script = try ScriptedCluster(3)
    try script.lead(.a, appends: "2z")
    try script.append(term: 1, through: 2, to: .b)
    try script.campaign(.a)
    #expect(script.role(.a) == .leader)
    try script.step(Message(kind: .vote, from: .c, term: 2, logTerm: 1, index: 1), at: .a)
    try script.campaign(.a)
    try script.ask(.b, for: .a)
    try script.win(.a, with: .b)
    #expect(script.log(.a) == "1:N 2z 3:N")
    try script.append(term: 3, through: 2, to: .b)
    try script.acknowledge(from: .b, to: .a)
    #expect(script[.a].status.progress[.b]?.match == 2 && script.commit(.a) == 1)
    try script.append(term: 3, through: 3, to: .b)
    try script.acknowledge(from: .b, to: .a)
    #expect(script.commit(.a) == 3)
  }

  @Test("R7: an append replaces the slots at its indexes and keeps those above") func coveredSlots() throws {
    var script = try ScriptedCluster(3)
    try script.propose("2x", "3x", "5x", to: .b)
    try script.lead(.a, appends: "2z")
    try script.append(term: 1, through: 2, to: .b)
    #expect(script.log(.b) == "1:N 2z" && script.slots(.b) == "3x 5x")
    #expect(script[.b].storage.slots == script[.b].fastStatus.slots)
  }

  @Test("R7: truncated entries beyond the last new entry are demoted to slots, next to the existing ones") func demotedBesideSlots() throws
  {
    var script = try ScriptedCluster(3)
    for name in ["2z", "3z", "4z"] { try script.lead(.a, appends: name) }
    try script.propose("6x", to: .a)
    try script.campaign(.b)
    try script.ask(.c, for: .b)
    try script.win(.b, with: .c)
    try script.append(term: 2, through: 2, to: .a)
    #expect(script.log(.a) == "1:N 2:N" && script.slots(.a) == "3z 4z 6x")
    #expect(script[.a].fastStatus.slots.allSatisfy { $0.insertedBy == .self })
    #expect(script[.a].storage.slots.map(\.content) == script[.a].fastStatus.slots.map(\.content))
  }

  @Test("R8: slots don't count in the up-to-date check, for the candidate or the voter") func upToDate() throws {
    var script = try ScriptedCluster(3)
    try script.lead(.a, appends: "2z")
    try script.append(term: 1, through: 2, to: .c)
    try script.propose("2x", "3x", "4x", to: .b)
    try script.campaign(.b)
    try script.ask(.c, for: .b)
    #expect(script.sent.last { $0.kind == .voteResponse && $0.from == .c }?.reject == true)
    try script.campaign(.c)
    try script.campaign(.c)
    try script.ask(.b, for: .c)
    try script.win(.c, with: .b)
  }

  @Test("R9: a grant reports every entry above the candidate's log in full, across gaps") func hintsAcrossGaps() throws {
    var script = try ScriptedCluster(3)
    for name in ["2z", "3z"] { try script.lead(.a, appends: name) }
    try script.propose("5x", "7x", to: .a)
    try script.campaign(.b)
    try script.ask(.c, for: .b)
    try script.win(.b, with: .c)
    try script.append(term: 2, through: 2, to: .c)
    try script.campaign(.c)
    try script.ask(.a, for: .c)
    #expect(script.hints(of: .a, to: .c) == "3z 5x 7x")
    var fresh = try ScriptedCluster(3)
    try fresh.propose("2x", "4x", to: .c)
    try fresh.campaign(.b)
    try fresh.ask(.c, for: .b)
    let grant = try #require(fresh.sent.last { $0.kind == .voteResponse && $0.from == .c })
    #expect(grant.entries.map(\.content) == [ScriptedCluster.entry("2x"), ScriptedCluster.entry("4x")].map(\.content))
    #expect(grant.entries.map(\.data) == [Array("2x".utf8), Array("4x".utf8)])
  }

  @Test("R9: large reports are split, may arrive in any order, and count once all parts have arrived") func splitHints() throws {
    var script = try ScriptedCluster(3) { $0.sizePerMessageMax = 0 }
    try script.propose("2x", "3x", "4x", "5x", to: .c)
    try script.campaign(.b)
    try script.ask(.c, for: .b)
    let parts = script.sent.filter { $0.kind == .voteResponse && $0.from == .c }
    #expect(parts.map(\.hintPart) == [0, 1, 2, 3] && parts.allSatisfy { $0.hintPartCount == 4 && $0.entries.count == 1 })
    try #require(parts.count == 4)
    for number in [3, 1, 3, 0, 1] {
      try script.step(parts[number], at: .b)
      #expect(script.role(.b) == .candidate)
    }
    try script.step(parts[2], at: .b)
    #expect(script.log(.b) == "1:N 2x 3x 4x 5x 6:N")
  }

  @Test("R9: rejections and pre-vote responses report nothing") func grantsOnly() throws {
    var script = try ScriptedCluster(3) { $0.preVote = true }
    try script.propose("2x", to: .c)
    try script.campaign(.b)
    try script.deliver(.preVote, from: .b, to: .c)
    try script.step(Message(kind: .vote, from: .a, term: 1, logTerm: 1, index: 1), at: .c)
    let answers = script.sent.filter { $0.from == .c && ($0.kind == .preVoteResponse || ($0.kind == .voteResponse && $0.reject)) }
    #expect(answers.contains { $0.kind == .preVoteResponse && !$0.reject })
    #expect(answers.allSatisfy { $0.entries.isEmpty })
  }

  @Test("R10: a strict majority of reports outweighs the candidate's own slot; recovered entries get the new term and precede the no-op")
  func majority() throws {
    var script = try ScriptedCluster(5)
    try script.propose("2y", to: .b)
    try script.propose("2x", to: .c, .d)
    try script.campaign(.b)
    try script.ask(.c, for: .b)
    try script.ask(.d, for: .b)
    try script.win(.b, with: .c, .d)
    #expect(script.log(.b) == "1:N 2x 3:N")
    let entries = script[.b].replica.log.allEntries
    #expect(entries.map(\.term) == [1, 2, 2] && entries.allSatisfy { $0.insertedBy == .leader })
    #expect(entries.dropFirst().first?.content == ScriptedCluster.entry("2x").content)
  }

  @Test("R10: recovery stops at the first index with no report") func recoveryEnds() throws {
    var script = try ScriptedCluster(3)
    try script.propose("2x", "5x", to: .b, .c)
    try script.campaign(.b)
    try script.ask(.c, for: .b)
    try script.win(.b, with: .c)
    let recovered = script.decisions(.b).compactMap { if case .recovered(let index, _, _, _, _) = $0 { index } else { nil } }
    #expect(recovered == [2])
    #expect(script.decisions(.b).contains(.recoveryEnded(index: 3, grants: [.b, .c])))
    #expect(script.log(.b).hasPrefix("1:N 2x 3:N"))
  }

  @Test("R10: grants that arrive after the election change nothing") func lateGrants() throws {
    var script = try ScriptedCluster(3)
    try script.propose("2x", to: .a)
    try script.campaign(.b)
    try script.ask(.c, for: .b)
    try script.ask(.a, for: .b)
    #expect(script.hints(of: .a, to: .b) == "2x")
    try script.win(.b, with: .c)
    try script.deliver(.voteResponse, from: .a, to: .b)
    #expect(script.log(.b) == "1:N 2:N")
  }

  @Test("R10: two payloads with one content ID halt the node before it becomes the leader") func contradiction() throws {
    var script = try ScriptedCluster(3)
    try script.propose("2x", to: .b)
    var forged = ScriptedCluster.entry("2x")
    forged.data = [0]
    try script.step(Message(kind: .fastProposal, from: .client, entries: [forged]), at: .c)
    try script.campaign(.b)
    try script.ask(.c, for: .b)
    try script.deliver(.voteResponse, from: .c, to: .b)
    #expect(script[.b].haltReason != nil && script[.b].replica.role == .candidate)
    #expect(!script.sent.contains { $0.kind == .append && $0.from == .b })
    #expect(throws: RaftError.self) { try script[.b].campaign() }
  }
}
