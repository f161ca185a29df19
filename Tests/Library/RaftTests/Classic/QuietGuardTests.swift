import Raft
import Testing

/// Covers safety checks that, according to `fastraft mutants`, no other test exercises.
@Suite("Safety checks that no other test covers") struct QuietGuardTests {
  @Test("In a joint configuration, a majority of the union does not win an election") func unionDoesNotElect() throws {
    let members = ConfState(voters: [1, 4, 5], votersOutgoing: [1, 2, 3])
    let disk = MemoryStorage(snapshot: Snapshot(confState: members, index: 1, term: 1), hardState: HardState(term: 1, commit: 1))
    var node = try RawNode(underTest: Config.published(id: 1), storage: disk)
    try node.campaign()
    while node.hasReady() {
      try node.storage.write(node.ready().storageWrite)
      node.advance()
    }
    for voter: NodeID in [4, 5] { try node.step(Message(kind: .voteResponse, to: 1, from: voter, term: 2)) }
    #expect(node.basicStatus.softState.role == .candidate)
    try node.step(Message(kind: .voteResponse, to: 1, from: 2, term: 2))
    #expect(node.basicStatus.softState.role == .leader)
  }

  @Test("A re-elected leader ignores acknowledgements from its earlier term") func olderAcknowledgement() throws {
    var script = try ScriptedCluster(3)
    try script.lead(.a, appends: "2x")
    try script.deliver(.append, from: .a, to: .b)
    try script.step(Message(kind: .heartbeat, from: .c, term: 2), at: .a)
    try script.campaign(.a)
    try script.ask(.c, for: .a)
    try script.win(.a, with: .c)
    try script.deliver(.appendResponse, from: .b, to: .a) { $0.term == 1 && $0.index == 2 }
    #expect(script[.a].replica.tracker.progress[.b]?.match == 0)
  }

  @Test("R9: a new campaign discards the reports of the previous one") func olderReports() throws {
    var script = try ScriptedCluster(4)
    try script.propose("2x", to: .c)
    try script.campaign(.d)
    try script.ask(.c, for: .d)
    try script.deliver(.voteResponse, from: .c, to: .d)
    #expect(script[.d].replica.candidacy?.report(of: .c)?.entry(at: 2) != nil)
    try script.campaign(.d)
    #expect(script[.d].replica.candidacy?.report(of: .c) == nil)
  }

  private func entry(_ index: LogIndex, _ term: Term) -> Entry {
    Entry(term: term, index: index, insertedBy: .leader, content: ContentID(node: NodeID(term.value), incarnation: 1, sequence: index))
  }

  @Test("Completing a write does not mark its replacement as stable, even if the term rose before the write began") func replaced() throws {
    var disk = try SlowDisk(3, of: 3)
    try disk.writeAll()
    let first = Message(kind: .append, to: 3, from: 1, term: 1, entries: [entry(1, 1), entry(2, 1)], fastPath: true)
    try disk.node.step(first)
    try disk.step(Message(kind: .heartbeat, from: 2, term: 2))
    try disk.step(Message(kind: .append, from: 2, term: 2, logTerm: 1, index: 1, entries: [entry(2, 2)]))
    try disk.writeOne()
    #expect(disk.node.replica.log.entry(at: 2)?.content.node == 2)
  }

  @Test("With asynchronous writes, a committed entry is applied only after it is persisted locally")
  func unwritten()
    throws
  {
    var disk = try SlowDisk(3, of: 3)
    try disk.writeAll()
    try disk.step(Message(kind: .append, from: 1, term: 1, entries: [entry(1, 1), entry(2, 1)], commit: 2))
    #expect(disk.node.basicStatus.hardState.commit == 2 && disk.node.replica.log.applying == 0)
    try disk.writeAll()
    #expect(disk.node.replica.log.applying == 2)
  }
}
