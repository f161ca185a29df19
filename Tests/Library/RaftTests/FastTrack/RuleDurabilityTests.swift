import Raft
import Testing

/// R11 and related rules: a node never sends a message that depends on state it could lose in a crash.
@Suite("Rule R11: durability and crashes") struct RuleDurabilityTests {
  private func follower() throws -> SlowDisk {
    var disk = try SlowDisk(2, of: 3)
    let noop = Entry(term: 1, index: 1, insertedBy: .leader, content: ContentID(node: 1, incarnation: 1, sequence: 1))
    try disk.step(Message(kind: .append, from: 1, term: 1, entries: [noop], commit: 1))
    try disk.writeAll()
    disk.sent = []
    return disk
  }

  private func proposal(_ name: String) -> Message { Message(kind: .fastProposal, from: .client, entries: [ScriptedCluster.entry(name)]) }

  @Test("A vote is sent only after its slot is persisted") func voteWaits() throws {
    var disk = try follower()
    try disk.step(proposal("2x"))
    #expect(disk.node.fastStatus.slots.count == 1 && disk.sent.isEmpty)
    try disk.writeAll()
    #expect(disk.node.storage.slots.map(\.content) == [ScriptedCluster.entry("2x").content])
    #expect(disk.sent.map(\.kind) == [.fastVote])
  }

  @Test("A crash before the write loses both the slot and the vote") func crashBeforeWrite() throws {
    var disk = try follower()
    try disk.step(proposal("2x"))
    try disk.crash()
    #expect(disk.node.fastStatus.slots.isEmpty && !disk.sent.contains { $0.kind == .fastVote })
  }

  @Test("A repeated vote also waits for the write") func repeatedVoteWaits() throws {
    var disk = try follower()
    try disk.step(proposal("2x"))
    try disk.step(proposal("2x"))
    #expect(disk.sent.isEmpty)
    try disk.writeOne()
    #expect(disk.sent.count == 1)
  }

  @Test("A vote delayed by a write keeps the term in which it was cast") func voteHasItsTerm() throws {
    var disk = try follower()
    try disk.step(proposal("2x"))
    try disk.step(Message(kind: .vote, from: 3, term: 2, logTerm: 1, index: 1))
    try disk.writeAll()
    #expect(disk.sent.map(\.kind) == [.fastVote, .voteResponse])
    #expect(disk.sent.map(\.term) == [1, 2])
    #expect(disk.sent.last?.entries.map(\.content) == [ScriptedCluster.entry("2x").content])
  }

  @Test("Slots survive a restart, and their votes are resent once the leader is known") func slotsSurvive() throws {
    var disk = try follower()
    try disk.step(proposal("2x"))
    try disk.writeAll()
    try disk.crash()
    #expect(disk.node.fastStatus.slots.map(\.content) == [ScriptedCluster.entry("2x").content])
    try disk.step(Message(kind: .heartbeat, from: 1, term: 1, commit: 1))
    try disk.writeAll()
    #expect(disk.sent.contains { $0.kind == .fastVote && $0.to == 1 && $0.index == 2 && $0.term == 1 })
  }

  @Test("A slot is removed in the same write as the entry that covers it") func coveringWrite() throws {
    var disk = try follower()
    try disk.step(proposal("2x"))
    try disk.writeAll()
    var entry = ScriptedCluster.entry("2y")
    entry.term = 1
    entry.insertedBy = .leader
    try disk.step(Message(kind: .append, from: 1, term: 1, logTerm: 1, index: 1, entries: [entry]))
    #expect(disk.node.storage.slots.count == 1)
    try #require(disk.queue.count == 1)
    #expect(disk.queue[0].entries.count == 1 && disk.queue[0].slotWrites == [.remove(2)])
    var crashed = disk
    try crashed.crash()
    #expect(crashed.node.fastStatus.slots.map(\.content) == [ScriptedCluster.entry("2x").content])
    try disk.writeAll()
    #expect(disk.node.storage.slots.isEmpty && disk.node.storage.lastIndex() == 2)
  }

  @Test("truncation, append and demotion are one write, and must be synced") func demotionIsAtomic() throws {
    var script = try ScriptedCluster(3)
    for name in ["2z", "3z"] { try script.lead(.a, appends: name) }
    let noop = Entry(term: 2, index: 2, insertedBy: .leader, content: ContentID(node: 2, incarnation: 1, sequence: 1))
    var message = Message(kind: .append, to: .a, from: .b, term: 2, logTerm: 1, index: 1, entries: [noop], fastPath: true)
    message.to = .a
    try script[.a].step(message)
    let ready = script[.a].ready()
    #expect(ready.storageWrite.entries.map(\.term) == [2])
    #expect(ready.slotWrites.count == 1 && ready.mustSync)
    guard case .insert(let kept)? = ready.slotWrites.first else {
      Issue.record("no entry was demoted to a slot")
      return
    }
    #expect(kept.index == 3 && kept.data == Array("3z".utf8))
  }

  @Test("A write of only slots must be synced") func slotWritesSync() throws {
    var script = try ScriptedCluster(3)
    try script[.b].step(Message(kind: .fastProposal, to: .b, from: .client, entries: [ScriptedCluster.entry("2x")], fastPath: true))
    let ready = script[.b].ready()
    #expect(ready.entries.isEmpty && ready.hardState == nil && ready.slotWrites.count == 1 && ready.mustSync)
  }

  /// Two other nodes vote for the candidate before its own vote is persisted.
  @Test("R10: a candidate leads only once its own vote is durable") func ownVote() throws {
    var disk = try SlowDisk(1, of: 3)
    try disk.node.campaign()
    disk.collect()
    for voter in [NodeID(2), 3] { try disk.step(Message(kind: .voteResponse, from: voter, term: 1)) }
    #expect(disk.node.basicStatus.softState.role == .candidate)
    #expect(!disk.sent.contains { $0.kind == .append })
    try disk.writeAll()
    #expect(disk.node.basicStatus.softState.role == .leader)
    #expect(disk.node.storage.hardState.incarnation == 1 && disk.node.storage.hardState.vote == 1)
  }

  @Test("A leader replicates before its own write completes, but counts itself only afterwards") func leaderCountsItselfLast() throws {
    var disk = try SlowDisk(1, of: 3)
    try disk.node.campaign()
    disk.collect()
    try disk.step(Message(kind: .voteResponse, from: 2, term: 1))
    try disk.writeAll()
    try disk.step(Message(kind: .appendResponse, from: 2, term: 1, index: 1))
    try disk.writeAll()
    #expect(disk.node.fastStatus.closedReason == nil)
    for voter in [NodeID(2), 3] {
      try disk.step(Message(kind: .fastVote, from: voter, term: 1, index: 2, entries: [ScriptedCluster.entry("2x")]))
    }
    #expect(disk.node.replica.log.lastIndex == 2 && disk.sent.contains { $0.kind == .append && $0.entries.first?.index == 2 })
    #expect(disk.node.fastStatus.fast == 0)
    try disk.writeAll()
    #expect(disk.node.fastStatus.fast == 2)
  }

  @Test("An incarnation is persisted before any of its content IDs is sent") func incarnation() throws {
    var disk = try follower()
    try disk.crash()
    try disk.step(Message(kind: .heartbeat, from: 1, term: 1, commit: 1))
    try disk.node.propose(Array("mine".utf8))
    disk.collect()
    #expect(!disk.sent.contains { $0.kind == .fastProposal })
    try disk.writeAll()
    #expect(disk.node.storage.hardState.incarnation == 2)
    #expect(disk.sent.filter { $0.kind == .fastProposal }.allSatisfy { $0.entries[0].content.incarnation == 2 })
    #expect(disk.sent.contains { $0.kind == .fastProposal })
  }
}
