import Raft
import Testing

/// Tests for bugs 11 to 19 of earlier Fast Raft implementations. Each title describes the bug that the test rules out.
@Suite("Bugs of earlier implementations, 11 to 19") struct LaterFlawTests {
  @Test("11: members with different configurations compute different quorums") func onlyTheLeaderCounts() throws {
    var script = try ScriptedCluster(3, learners: 1)
    try script.change(.a, .addNode, .d)
    try script.append(term: 1, through: 2, to: .c)
    try script.acknowledge(from: .c, to: .a)
    #expect(script[.a].replica.tracker.voterNodes == [1, 2, 3, 4] && script[.b].replica.tracker.voterNodes == [1, 2, 3])
    for node in [NodeID.b, .c, .d] { try script.append(term: 1, through: 3, to: node) }
    try script.acknowledge(from: .b, .c, to: .a)
    #expect(script.commit(.a) == 3 && script[.a].fastStatus.closedReason == nil)
    try script.propose("4x", to: .a, .b, .c, .d)
    try script.votes(from: .b, to: .a)
    #expect(script[.a].fastStatus.tallies.map(\.fastQuorum) == [3] && script.fast(.a) == 0)
    try script.votes(from: .d, to: .a)
    #expect(script.fast(.a) == 4 && script[.b].fastStatus.tallies.isEmpty)
  }

  @Test("12: a read right after a fast commit misses it") func readAfterFastCommit() throws {
    var cluster = try TestCluster(3)
    try cluster[1].campaign()
    try cluster.settle()
    try cluster[2].propose(Array("x".utf8))
    try cluster.drain()
    try cluster.hop()
    try cluster.hop()
    #expect(cluster[1].fastStatus.fast == 3 && cluster[1].basicStatus.hardState.commit == 2)
    cluster[3].readIndex(context: [1])
    try cluster.settle()
    #expect(cluster.readStates[2] == [ReadState(index: 3, requestContext: [1])])
  }

  @Test("12: a flood of fast proposals exceeds the limit on uncommitted entries") func flood() throws {
    var cluster = try TestCluster(3) { $0.uncommittedEntriesSizeMax = 100 }
    try cluster[1].campaign()
    try cluster.settle()
    cluster.isLost = { $0.kind == .append || $0.kind == .appendResponse }
    for number in 0..<100 { try cluster[2].propose(Array(repeating: UInt8(number), count: 30)) }
    cluster.inFlight = []
    try cluster.drain()
    cluster.isLost = { $0.kind == .append || $0.kind == .appendResponse || ($0.kind == .fastVote && $0.from == 3) }
    try cluster.tick(9)
    let tail = cluster[1].replica.log.allEntries.filter { $0.index > cluster[1].replica.log.knownCommit }
    #expect(tail.reduce(0) { $0 + $1.data.count } <= 100 && tail.count == 3)
  }

  @Test("13: gaps are filled with entries of index 0 or term 0, which count towards the last index") func holes() throws {
    var script = try ScriptedCluster(3)
    try script.propose("5x", to: .b)
    #expect(script[.b].replica.log.lastIndex == 1 && script[.b].storage.lastIndex() == 1)
    #expect(script[.b].storage.slots.map(\.index) == [5] && script[.b].storage.slots[0].term == 1)
    try script.campaign(.b)
    #expect(script.sent.last { $0.kind == .vote }?.index == 1)
    try script.ask(.c, for: .b)
    try script.win(.b, with: .c)
    let entries = script[.b].replica.log.allEntries
    #expect(zip(entries, entries.dropFirst()).allSatisfy { $0.index + 1 == $1.index && $0.term > 0 })
  }

  @Test("14: half of an even number of voters is mistaken for a majority") func halves() throws {
    var cluster = try TestCluster(4)
    cluster.isLost = { ($0.from <= 2) != ($0.to <= 2) }
    try cluster[1].campaign()
    try cluster[3].campaign()
    try cluster.settle()
    #expect(cluster.nodes.allSatisfy { $0.basicStatus.softState.role != .leader })
    cluster.isLost = { _ in false }
    try cluster[1].campaign()
    try cluster.settle()
    let commit = cluster[1].basicStatus.hardState.commit
    cluster.isLost = { $0.from > 2 || $0.to > 2 }
    try cluster[2].propose([1])
    try cluster.tick(9)
    #expect(cluster[1].basicStatus.hardState.commit == commit && cluster[1].fastStatus.fast <= commit)
  }

  @Test("15: a tally credits every peer, or a simple majority commits fast") func oneVoteOneVoter() throws {
    var script = try ScriptedCluster(5)
    try script.propose("2x", to: .c)
    try script.votes(from: .c, to: .a)
    #expect(script[.a].fastStatus.tallies.map { $0.candidates.map(\.voters) } == [[[.c]]])
    try script.propose("2x", to: .a, .b)
    try script.votes(from: .b, to: .a)
    #expect(script.log(.a) == "1:N 2x" && script.fast(.a) == 0)
  }

  @Test("16: a vote from an older term counts for a leader whose log prefix the voter does not share") func staleHolder() throws {
    var script = try ScriptedCluster(3)
    try script.lead(.a, appends: "2z")
    try script.append(term: 1, through: 2, to: .c)
    try script.propose("3x", to: .c)
    #expect(script.slots(.c) == "3x")
    try script.campaign(.a)
    try script.step(Message(kind: .vote, from: .b, term: 2, logTerm: 1, index: 1), at: .c)
    try script.campaign(.a)
    try script.step(Message(kind: .vote, from: .b, term: 2, logTerm: 1, index: 1), at: .a)
    try script.campaign(.a)
    try script.ask(.b, for: .a)
    try script.win(.a, with: .b)
    let term = script[.a].basicStatus.hardState.term
    try script.step(Message(kind: .heartbeat, from: .a, term: term), at: .c)
    try script.propose("3x", to: .c)
    #expect(!script.sent.contains { $0.kind == .fastVote && $0.from == .c && $0.term == term })
    try script.votes(from: .c, to: .a)
    #expect(script[.a].fastStatus.tallies.flatMap(\.candidates).allSatisfy { !$0.voters.contains(.c) })
  }

  @Test("17: a fast commit advances the classic commit index, although a new leader may change the entry's term") func restampedEntry()
    throws
  {
    var cluster = try TestCluster(3)
    try cluster[1].campaign()
    try cluster.settle()
    cluster.isLost = { $0.kind == .append }
    try cluster[2].propose(Array("x".utf8))
    try cluster.drain()
    try cluster.hop()
    try cluster.hop()
    #expect(cluster[1].fastStatus.fast == 3 && cluster[1].storage.hardState.commit == 2)
    cluster.isLost = { $0.from == 1 || $0.to == 1 }
    cluster.inFlight = []
    try cluster[2].campaign()
    try cluster.settle()
    cluster.isLost = { _ in false }
    try cluster.tick(4)
    let logs = cluster.nodes.map { $0.replica.log.allEntries }
    #expect(logs[0] == logs[1])
    #expect(logs[0].first { $0.index == 3 }?.term == cluster[2].basicStatus.hardState.term)
    #expect(cluster.applied.allSatisfy { entries in entries.count { $0.data == Array("x".utf8) } == 1 })
  }

  @Test("18: a recovered entry of the leader's term releases reads before the last fast commit is known") func readAfterRecovery() throws {
    var script = try ScriptedCluster(3)
    try script.propose("2x", "3x", to: .a, .b, .c)
    try script.votes(from: .b, .c, to: .a)
    #expect(script.fast(.a) == 3)
    try script.campaign(.b)
    try script.ask(.c, for: .b)
    try script.win(.b, with: .c)
    try script.append(term: 2, through: 2, to: .c)
    try script.acknowledge(from: .c, to: .b)
    script[.b].readIndex(context: [1])
    try script.observe()
    #expect(script.commit(.b) == 2)
    #expect(script.decisions(.b).contains(.readPostponed(noop: 4, commit: 2)))
    #expect(!script.sent.contains { $0.kind == .heartbeat && $0.from == .b && !$0.context.isEmpty })
  }

  @Test("19: a content ID is reused for another payload after a restart") func contentIDsAreUnique() throws {
    var script = try ScriptedCluster(3)
    try script.pass(.c, proposes: "2y")
    try script.deliver(.fastProposal, from: .c, to: .b)
    try script.restart(.c)
    script[.a].tick()
    try script.observe()
    try script.deliver(.heartbeat, from: .a, to: .c)
    try script.pass(.c, proposes: "3y")
    let names = script.sent.filter { $0.kind == .fastProposal && $0.from == .c }.map { $0.entries[0].content }
    try #require(names.count == 4 && Set(names).count == 2)

    // If a content ID is reused anyway, a node halts when it detects the reuse.
    var forged = ScriptedCluster.entry("2y")
    forged.content = names[0]
    forged.data = Array("other".utf8)
    try script.step(Message(kind: .fastProposal, from: .c, entries: [forged]), at: .b)
    #expect(script[.b].haltReason != nil)
    #expect(throws: RaftError.self) { try script[.b].propose([1]) }
  }
}
