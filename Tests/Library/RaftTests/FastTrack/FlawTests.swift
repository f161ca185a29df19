import Raft
import Testing

/// Tests for bugs 1 to 10 of earlier Fast Raft implementations. Each title describes the bug that the test rules out.
@Suite("Bugs of earlier implementations, 1 to 10") struct FlawTests {
  @Test("1: reports lack the payload or the voter, so the new leader cannot rebuild the entry") func hintsRebuildTheEntry() throws {
    var script = try ScriptedCluster(5)
    try script.propose("2x", to: .a, .b, .c, .d)
    try script.votes(from: .b, .c, .d, to: .a)
    #expect(script.fast(.a) == 2)
    try script.campaign(.e)
    try script.ask(.b, for: .e)
    try script.ask(.c, for: .e)
    let grants = script.sent.filter { $0.kind == .voteResponse && $0.to == .e }
    #expect(grants.map(\.from) == [.b, .c] && grants.allSatisfy { $0.entries.map(\.data) == [Array("2x".utf8)] })
    try script.win(.e, with: .b, .c)
    #expect(script.log(.e) == "1:N 2x 3:N")
    #expect(script[.e].replica.log.entry(at: 2)?.content == ScriptedCluster.entry("2x").content)
  }

  @Test("2: a fast proposal takes an index that the leader has given to a classic one") func classicKeepsItsIndex() throws {
    var script = try ScriptedCluster(3)
    try script.campaign(.b)
    try script.ask(.c, for: .b)
    try script.win(.b, with: .c)
    try script.lead(.b, appends: "3z")
    try script.append(term: 2, through: 2, to: .c)
    try script.acknowledge(from: .c, to: .b)
    #expect(script.commit(.b) == 2 && script[.b].fastStatus.closedReason == nil)
    try script.propose("3x", to: .b, .c)
    try script.votes(from: .c, to: .b)
    #expect(script.log(.b) == "1:N 2:N 3z" && script.slots(.b) == "")
    try script.append(term: 2, through: 3, to: .c)
    #expect(script.log(.c) == "1:N 2:N 3z" && script.slots(.c) == "")
  }

  @Test("3: a self-approved entry is mistaken for the leader's, because its index and term match") func notMistakenForTheLeaders() throws {
    var script = try ScriptedCluster(3)
    try script.propose("2x", to: .b, .c)
    try script.change(.a, .addLearnerNode, .d)
    for node in [NodeID.b, .c] { try script.append(term: 1, through: 2, to: node, commit: 2) }
    for position in [1, 2] {
      #expect(script.cluster.applied[position].map(\.kind) == [.normal, .confChange])
      #expect(script.cluster.nodes[position].replica.tracker.learnerNodes == [.d])
    }
  }

  @Test("4: an entry replaced while its write is in flight never reaches the disk") func replacedInFlight() throws {
    var disk = try SlowDisk(2, of: 3)
    try disk.writeAll()
    func entry(_ term: Term, _ index: LogIndex, _ name: String) -> Entry {
      Entry(
        term: term, index: index, insertedBy: .leader, content: ContentID(node: NodeID(term.value), incarnation: 1, sequence: index),
        data: Array(name.utf8))
    }
    try disk.step(Message(kind: .append, from: 1, term: 1, entries: [entry(1, 1, ""), entry(1, 2, "X"), entry(1, 3, "Z")]))
    #expect(disk.queue.count == 1)
    try disk.step(Message(kind: .append, from: 3, term: 3, logTerm: 1, index: 1, entries: [entry(3, 2, "Y")]))
    #expect(disk.queue.count == 2)
    try disk.writeOne()
    #expect(disk.node.storage.lastIndex() == 3)
    try disk.writeOne()
    let stored = try disk.node.storage.entries(from: 1, to: disk.node.storage.lastIndex() + 1, sizeInBytesMax: .max)
    #expect(stored == disk.node.replica.log.allEntries && ScriptedCluster.text(stored) == "1:N Y")
    #expect(ScriptedCluster.text(disk.node.storage.slots) == "Z")
  }

  @Test("5: the up-to-date check uses an index that classic appends do not maintain") func upToDateAfterClassicAppend() throws {
    var script = try ScriptedCluster(3)
    try script.propose("2x", to: .a, .b, .c)
    try script.votes(from: .b, .c, to: .a)
    for node in [NodeID.b, .c] { try script.append(term: 1, through: 2, to: node, fast: 2) }
    try script.lead(.a, appends: "3z")
    try script.append(term: 1, through: 3, to: .b)
    try script.acknowledge(from: .b, to: .a)
    #expect(script.commit(.a) == 3)
    try script.campaign(.c)
    try script.ask(.b, for: .c)
    try script.deliver(.voteResponse, from: .b, to: .c)
    #expect(script.role(.c) != .leader)
  }

  @Test("6: a node votes for an entry that it does not have, or has not persisted") func votesForWhatItStores() throws {
    var script = try ScriptedCluster(3)
    try script.propose("2x", to: .b)
    try script.propose("2y", to: .b)
    try script.votes(from: .b, to: .a)
    #expect(script[.a].fastStatus.tallies.flatMap(\.candidates).map(\.content) == [ScriptedCluster.entry("2x").content])

    // If a node crashes after deciding to vote but before writing, it must neither keep the self-approved entry nor have sent the vote.
    var node = script[.c]
    try node.step(Message(kind: .fastProposal, to: .c, from: .client, entries: [ScriptedCluster.entry("2x")], fastPath: true))
    let ready = node.ready()
    #expect(ready.messages.contains { $0.kind == .fastVote } && ready.slotWrites.count == 1)
    #expect(node.storage.slots.isEmpty, "the slot and the vote are in one Ready, and the slot is written first")
  }

  @Test("7: a voter changes its vote and is counted for both values") func firstVoteIsFinal() throws {
    var script = try ScriptedCluster(5)
    try script.propose("2x", to: .a, .b, .c)
    try script.votes(from: .b, .c, to: .a)
    #expect(script.log(.a) == "1:N 2x")
    try script.propose("2y", to: .d, .e)
    for voter in [NodeID.c, .d, .e] {
      try script.step(Message(kind: .fastVote, from: voter, term: 1, entries: [ScriptedCluster.entry("2y")]), at: .a)
    }
    let candidates = try #require(script[.a].fastStatus.tallies.first?.candidates)
    #expect(candidates.map(\.voters) == [[.a, .b, .c], [.d, .e]] && script.fast(.a) == 0)
    for voter in [NodeID.d, .e] {
      try script.step(Message(kind: .fastVote, from: voter, term: 1, entries: [ScriptedCluster.entry("2x")]), at: .a)
    }
    #expect(script.fast(.a) == 0, "a node that voted for y cannot also vote for x")
  }

  @Test("8: truncation drops a voted entry while its tally survives") func talliesEndWithTheTerm() throws {
    var script = try ScriptedCluster(3)
    try script.propose("2x", "3x", to: .a, .b)
    try script.votes(from: .b, to: .a)
    #expect(script[.a].fastStatus.tallies.map(\.index) == [2, 3] && script.fast(.a) == 0)
    try script.campaign(.c)
    try script.ask(.b, for: .c)
    try script.win(.c, with: .b)
    try script.append(term: 2, through: 2, to: .a)
    #expect(script.slots(.a) == "3x")
    try script.campaign(.a)
    try script.ask(.b, for: .a)
    try script.win(.a, with: .b)
    #expect(script.log(.a) == "1:N 2x 3x 4:N")
    try script.votes(from: .b, to: .a)
    #expect(script[.a].fastStatus.tallies.isEmpty && script.fast(.a) == 0)
  }

  @Test("9: buffered proposals survive a term change or a snapshot, and are appended after newer entries") func noFlush() throws {
    var script = try ScriptedCluster(3)
    try script.propose("4x", to: .c)
    try script.campaign(.b)
    try script.ask(.a, for: .b)
    try script.win(.b, with: .a)
    try script.lead(.b, appends: "3z")
    try script.append(term: 2, through: 3, to: .c)
    #expect(script.log(.c) == "1:N 2:N 3z" && script.slots(.c) == "4x")
    try script.lead(.b, appends: "4z")
    try script.append(term: 2, through: 4, to: .c)
    #expect(script.log(.c) == "1:N 2:N 3z 4z" && script.slots(.c) == "")

    var other = try ScriptedCluster(3)
    try other.propose("4x", "7x", to: .c)
    var message = Message(kind: .snapshot, from: .b, term: 2)
    message.snapshot = Snapshot(confState: ConfState(voters: [1, 2, 3]), index: 5, term: 2)
    try other.step(message, at: .c)
    #expect(other[.c].replica.log.lastIndex == 5 && other.slots(.c) == "7x")
  }

  @Test("10: a lost proposal or vote is never sent again", arguments: [MessageKind.fastProposal, .fastVote])
  func lostOnce(_ kind: MessageKind) throws {
    var cluster = try TestCluster(5)
    try cluster[1].campaign()
    try cluster.settle()
    cluster.isLost = { $0.kind == kind }
    try cluster[2].propose(Array("x".utf8))
    try cluster.settle()
    cluster.isLost = { _ in false }
    try cluster.tick(8)
    for applied in cluster.applied { #expect(applied.count { $0.data == Array("x".utf8) } == 1) }
  }

  @Test("10: a 2-2-1 split is never resolved") func splitVote() throws {
    var cluster = try TestCluster(5)
    try cluster[1].campaign()
    try cluster.settle()
    for id in NodeID(3)...5 { try cluster[id].propose([UInt8(id.value)]) }
    // Node 1 receives node 3's proposal first, and node 2 receives node 4's first. The proposals of nodes 3 and 4 get two votes each, and
    // node 5's gets one.
    try cluster.drain()
    let proposals = cluster.inFlight.filter { $0.kind == .fastProposal }
    cluster.inFlight =
      proposals.filter { ($0.to == 1 && $0.from == 3) || ($0.to == 2 && $0.from == 4) } + proposals
      + cluster.inFlight.filter {
        $0.kind != .fastProposal
      }
    try cluster.hop()
    try cluster.hop()
    #expect(cluster[1].replica.log.lastIndex == 3, "the leader decides with the last vote of a quorum")
    try cluster.tick(40)
    for applied in cluster.applied { #expect(applied.compactMap(\.data.first).sorted() == [3, 4, 5]) }
  }
}
