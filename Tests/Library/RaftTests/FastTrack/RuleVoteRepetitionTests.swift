import Raft
import Testing

/// Rules L4 to L7: repeated votes, the proposal window, and buffering of out-of-order proposals.
@Suite("Rules L4 to L7, repetition and order") struct RuleVoteRepetitionTests {
  private func votes(_ script: ScriptedCluster, from node: NodeID, term: Term = 1) -> [String] {
    script.sent.filter { $0.kind == .fastVote && $0.from == node && $0.term == term && !$0.reject }.map { ScriptedCluster.text($0.entries) }
  }

  @Test("L4: a node votes for its slots as soon as it may vote") func gateOpens() throws {
    var script = try ScriptedCluster(3)
    try script.propose("2x", "4x", to: .c)
    try script.campaign(.b)
    try script.ask(.a, for: .b)
    try script.win(.b, with: .a)
    #expect(votes(script, from: .c, term: 2) == [])
    try script.append(term: 2, through: 2, to: .c)
    #expect(votes(script, from: .c, term: 2) == ["4x"])
  }

  @Test("L4: a node votes for its slots when it learns of a leader") func leaderBecomesKnown() throws {
    var script = try ScriptedCluster(3)
    try script[.b].forgetLeader()
    try script.propose("2x", to: .b)
    #expect(votes(script, from: .b) == [])
    script[.a].tick()
    try script.observe()
    try script.deliver(.heartbeat, from: .a, to: .b)
    #expect(votes(script, from: .b) == ["2x"])
    try script.deliver(.heartbeat, from: .a, to: .b)
    #expect(votes(script, from: .b) == ["2x"], "later heartbeats from the same leader don't repeat the vote")
  }

  @Test("L4: a vote repeats the votes for lower slots, and a duplicate proposal gets another vote") func repeats() throws {
    var script = try ScriptedCluster(3)
    try script.propose("2x", to: .b)
    try script.propose("3x", to: .b)
    try script.propose("2x", to: .b)
    #expect(votes(script, from: .b) == ["2x", "2x 3x", "2x"])
  }

  @Test("L4: after deciding or committing an index, the leader continues with the next") func continuesWithNextIndex() throws {
    var script = try ScriptedCluster(3)
    try script.propose("3x", "4x", to: .a, .b, .c)
    try script.votes(from: .b, .c, to: .a)
    #expect(script.log(.a) == "1:N")
    try script.propose("2x", to: .a, .b)
    try script.votes(from: .b, to: .a)
    #expect(script.log(.a) == "1:N 2x 3x 4x" && script.fast(.a) == 0)
    try script.propose("2x", to: .c)
    try script.votes(from: .c, to: .a)
    #expect(script.fast(.a) == 4)
  }

  @Test("L5: a proposal beyond the window is rejected, with its index and the next free one") func window() throws {
    var script = try ScriptedCluster(3) { $0.fastWindow = 3 }
    try script.propose("4x", "5x", to: .b)
    #expect(script.slots(.b) == "4x")
    let refusal = try #require(script.sent.last { $0.kind == .fastVote && $0.reject })
    #expect(refusal.to == .client && refusal.index == 5 && refusal.rejectHint == 5 && refusal.entries.isEmpty && refusal.term == 0)
  }

  @Test("L5: the window does not apply to demoted entries") func windowAndDemotion() throws {
    var script = try ScriptedCluster(3) { $0.fastWindow = 1 }
    for name in ["2z", "3z", "4z", "5z"] { try script.lead(.a, appends: name) }
    try script.campaign(.b)
    try script.ask(.c, for: .b)
    try script.win(.b, with: .c)
    try script.append(term: 2, through: 2, to: .a)
    #expect(script.slots(.a) == "3z 4z 5z")
  }

  @Test("L5: the next free index in a rejection guides new proposals, but is capped at the window") func nextFree() throws {
    var script = try ScriptedCluster(3) { $0.fastWindow = 8 }
    try script.step(Message(kind: .fastVote, from: .a, index: 2, reject: true, rejectHint: 5), at: .b)
    try script.pass(.b, proposes: "5x")
    #expect(script[.b].fastStatus.pending.map(\.index) == [5])
    try script.step(Message(kind: .fastVote, from: .a, index: 2, reject: true, rejectHint: 0), at: .c)
    try script.step(Message(kind: .fastVote, from: .a, index: 2, reject: true, rejectHint: 1 << 40), at: .c)
    try script.pass(.c, proposes: "9z")
    #expect(script[.c].fastStatus.pending.isEmpty)
    #expect(script.sent.contains { $0.kind == .propose && $0.from == .c })
    // The huge `rejectHint` made the node fall back to the classic track. However, the node capped the hint at `fastWindow` entries past
    // the end of its log, so it returns to the fast track once its log has grown by that many entries.
    for number in 2...9 { try script.lead(.a, appends: "\(number)z") }
    try script.append(term: 1, through: 9, to: .c)
    try script.pass(.c, proposes: "10x")
    #expect(script[.c].fastStatus.pending.map(\.index) == [10])
  }

  @Test("L6: new proposals target consecutive indexes after the last filled slot") func pipelining() throws {
    var script = try ScriptedCluster(3)
    try script.propose("2x", to: .b)
    try script.pass(.b, proposes: "3x")
    try script.pass(.b, proposes: "4x")
    #expect(script[.b].fastStatus.pending.map(\.index) == [3, 4])
    #expect(script.slots(.b) == "2x 3x 4x")
  }

  @Test("L6: proposals that arrive out of order wait in their slots until the gap is filled") func outOfOrder() throws {
    var script = try ScriptedCluster(3)
    for name in ["4x", "3x", "2x"] { try script.propose(name, to: .a, .b, .c) }
    #expect(script.slots(.a) == "2x 3x 4x" && script.log(.a) == "1:N")
    try script.votes(from: .b, .c, to: .a)
    #expect(script.log(.a) == "1:N 2x 3x 4x" && script.fast(.a) == 4)
  }

  @Test("L6: proposals beyond fastProposalsMax take the classic track") func inFlightMax() throws {
    var script = try ScriptedCluster(3) { $0.fastProposalsMax = 2 }
    for name in ["2x", "3x", "4x"] { try script.pass(.b, proposes: name) }
    #expect(script[.b].fastStatus.pending.map(\.index) == [2, 3])
    #expect(script.sent.contains { $0.kind == .propose && $0.entries[0].data == Array("4x".utf8) })
  }

  @Test("L7: a lagging node does not vote until the classic track has caught it up") func catchesUp() throws {
    var script = try ScriptedCluster(3)
    try script.campaign(.b)
    try script.ask(.a, for: .b)
    try script.win(.b, with: .a)
    try script.append(term: 2, through: 2, to: .a)
    try script.acknowledge(from: .a, to: .b)
    try script.step(Message(kind: .heartbeat, from: .b, term: 2), at: .c)
    try script.propose("3x", to: .a, .b, .c)
    #expect(script.slots(.c) == "")
    try script.votes(from: .a, .c, to: .b)
    #expect(script.log(.b) == "1:N 2:N 3x" && script.fast(.b) == 0)
    try script.append(term: 2, through: 3, to: .c)
    try script.acknowledge(from: .c, to: .b)
    #expect(script.commit(.b) == 3)
    try script.propose("4x", to: .c)
    #expect(votes(script, from: .c, term: 2) == ["4x"])
  }
}
