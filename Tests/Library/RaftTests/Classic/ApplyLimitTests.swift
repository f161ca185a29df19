import Raft
import Testing

/// `committedSizePerReadyMax` limits the total size of unapplied entries across all outstanding `Ready`s.
@Suite("The limit on committed entries per Ready") struct ApplyLimitTests {
  /// A single voter whose entries 3 to 7 are committed but not yet returned in a `Ready`. Each has a ten-byte payload.
  private func node(asynchronous: Bool, limit: UInt64) throws -> RawNode<MemoryStorage> {
    var config = Config.published(id: 1)
    config.asyncStorageWrites = asynchronous
    config.committedSizePerReadyMax = limit
    let snapshot = Snapshot(confState: ConfState(voters: [1]), index: 2, term: 1)
    var storage = MemoryStorage(snapshot: snapshot, hardState: HardState(term: 1, commit: 7))
    try storage.append((3...7).map { Entry(term: 1, index: $0, data: Array(repeating: UInt8($0), count: 10)) })
    return try RawNode(underTest: config, storage: storage)
  }

  private var entrySize: UInt64 { Entry(term: 1, index: 3, data: Array(repeating: 3, count: 10)).sizeInBytes }

  @Test("Each Ready has as many entries as fit, and at least one", arguments: [(0, 1), (1, 1), (2, 2), (3, 3), (9, 5)] as [(UInt64, Int)])
  func pages(entries: UInt64, count: Int) throws {
    // The size limit fits `entries` entries and half of another one.
    var node = try node(asynchronous: false, limit: max(1, entries * entrySize + entrySize / 2))
    var sizes: [Int] = []
    while node.hasReady() {
      sizes.append(node.ready().committedEntries.count)
      node.advance()
    }
    #expect(sizes.first == count && sizes.reduce(0, +) == 5)
    #expect(sizes.dropLast().allSatisfy { $0 == count })
  }

  @Test("Unapplied entries count towards the limit, and applying them makes room for more") func outstanding() throws {
    var node = try node(asynchronous: true, limit: 2 * entrySize)
    let first = node.ready()
    #expect(first.committedEntries.map(\.index) == [3, 4] && !node.hasReady())
    let apply = try #require(first.messages.first { $0.kind == .storageApply })
    #expect(apply.to == .localApplyThread && apply.entries == first.committedEntries && apply.responses.count == 1)
    try node.step(apply.responses[0])
    #expect(node.basicStatus.applied == 4 && node.hasReady())
    #expect(node.ready().committedEntries.map(\.index) == [5, 6])
  }

  @Test("An oversized entry is returned alone and blocks later entries until it is applied") func oversized() throws {
    var node = try node(asynchronous: true, limit: 1)
    for index in LogIndex(3)...7 {
      let ready = node.ready()
      #expect(ready.committedEntries.map(\.index) == [index] && !node.hasReady())
      for message in ready.messages where message.kind == .storageApply { try node.step(message.responses[0]) }
    }
    #expect(!node.hasReady() && node.basicStatus.applied == 7)
  }

  @Test("With asynchronous writes, entries are applied only after they are persisted") func onlyPersisted() throws {
    var cluster = try Classic.led(1) { $0.asyncStorageWrites = true }
    try cluster[1].propose([7])
    let ready = cluster[1].ready()
    #expect(ready.entries.count == 1 && ready.committedEntries.isEmpty)
    let write = try #require(ready.messages.first { $0.kind == .storageAppend })
    try cluster[1].storage.write(write.storageWrite)
    for response in write.responses { try cluster[1].step(response) }
    #expect(cluster[1].ready().committedEntries.map(\.data) == [[7]])
  }

  @Test("A limit of zero defaults to the message size limit") func zero() throws {
    var config = Config.published(id: 1, sizePerMessageMax: entrySize)
    config.committedSizePerReadyMax = 0
    var node = try RawNode(underTest: config, storage: try node(asynchronous: false, limit: 1).storage)
    #expect(node.ready().committedEntries.map(\.index) == [3])
  }
}
