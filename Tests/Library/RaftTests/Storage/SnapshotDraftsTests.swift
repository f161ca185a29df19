import Raft
import Testing

@Suite("SnapshotDrafts") struct SnapshotDraftsTests {
  private let members = ConfState(voters: [1, 2])

  /// A storage with entries 1 to 9, committed up to `commit`. Entries from index 5 on are from term 2.
  private func storage(commit: LogIndex) throws -> MemoryStorage {
    var storage = MemoryStorage()
    let entries = (1...9).map { Entry(term: $0 < 5 ? 1 : 2, index: $0) }
    try storage.write(StorageWrite(hardState: HardState(term: 2, commit: commit), entries: entries))
    return storage
  }

  @Test("A draft waits until the stored commit index reaches it, and takes its entry's term at that time") func waits() throws {
    var drafts = SnapshotDrafts()
    drafts.keep([6], at: 6, members: members)
    #expect(try drafts.publish(in: storage(commit: 5)) == nil && !drafts.isEmpty)
    let snapshot = try drafts.publish(in: storage(commit: 6))
    #expect(snapshot == Snapshot(data: [6], confState: members, index: 6, term: 2) && drafts.isEmpty)
  }

  @Test("The oldest draft is published first, so newer ones cannot starve it, followed by the newest") func starvation() throws {
    var drafts = SnapshotDrafts()
    for index in LogIndex(3)...9 { drafts.keep([UInt8(index)], at: index, members: members) }
    #expect(try drafts.publish(in: storage(commit: 8))?.index == 3)
    #expect(try drafts.publish(in: storage(commit: 9))?.index == 9)
    #expect(drafts.isEmpty)
  }

  @Test("A draft older than the latest snapshot is dropped") func outdated() throws {
    var drafts = SnapshotDrafts()
    drafts.keep([4], at: 4, members: members)
    var storage = try storage(commit: 9)
    try storage.createSnapshot(at: 7, confState: members, data: [7])
    #expect(try drafts.publish(in: storage) == nil && drafts.isEmpty)
  }
}
