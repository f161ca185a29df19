import Raft
import Testing

@Suite("R19: entries wait for the write of the term") struct DurableTermTests {
  private let entry = Entry(term: 1, index: 1, insertedBy: .leader, content: ContentID(node: 1, incarnation: 1, sequence: 1))

  /// A follower that has written one uncommitted entry of term 1.
  private func follower() throws -> SlowDisk {
    var disk = try SlowDisk(2, of: 3)
    try disk.step(Message(kind: .append, from: 1, term: 1, entries: [entry]))
    try disk.writeAll()
    return disk
  }

  @Test("A write of the term alone is synced, and releases the entries") func termAlone() throws {
    var disk = try follower()
    try disk.step(Message(kind: .append, from: 3, term: 3, logTerm: 1, index: 1, commit: 1))
    #expect(disk.node.basicStatus.applied == 0)
    #expect(disk.queue.map(\.mustSync) == [true])
    try disk.writeOne()
    #expect(disk.node.basicStatus.applied == 1)
  }

  @Test("The write of an earlier term releases nothing") func earlierTerm() throws {
    var disk = try follower()
    try disk.step(Message(kind: .heartbeat, from: 1, term: 2))
    try disk.step(Message(kind: .append, from: 3, term: 3, logTerm: 1, index: 1, commit: 1))
    try disk.writeOne()
    #expect(disk.node.basicStatus.applied == 0)
    try disk.writeOne()
    #expect(disk.node.basicStatus.applied == 1)
  }

  @Test("Within a term, entries do not wait for the write of the commit index") func sameTerm() throws {
    var disk = try follower()
    try disk.step(Message(kind: .heartbeat, from: 1, term: 1, commit: 1))
    #expect(disk.node.basicStatus.applied == 1)
    #expect(disk.queue.map(\.mustSync) == [false])
  }

  @Test("With synchronous writes too, an entry waits for the sync of the term") func synchronous() throws {
    var config = Config.published(id: 2)
    config.enableFastPath = true
    var node = try RawNode(underTest: config, storage: try follower().node.storage)
    let start = node.ready()
    try node.storage.write(start.storageWrite)
    node.advance()
    try node.step(Message(kind: .append, to: 2, from: 3, term: 3, logTerm: 1, index: 1, commit: 1, fastPath: true))
    let ready = node.ready()
    #expect(ready.committedEntries.isEmpty)
    #expect(ready.hardState?.term == 3)
    #expect(ready.mustSync)
    node.advance()
    #expect(node.ready().committedEntries == [entry])
  }
}
