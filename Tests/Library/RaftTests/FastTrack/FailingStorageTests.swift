import Raft
import Testing

/// A storage whose reads can be made to fail.
private struct FailingStorage: Storage {
  var disk: MemoryStorage
  var isFailing = false
  /// The error that failing reads throw.
  var error = StorageError.unavailable

  mutating func store(_ note: StorageNote) { disk.store(note) }
  func initialState() throws(StorageError) -> InitialState { disk.initialState() }

  func entries(from first: LogIndex, to end: LogIndex, sizeInBytesMax: UInt64) throws(StorageError) -> [Entry] {
    if isFailing { throw error }
    return try disk.entries(from: first, to: end, sizeInBytesMax: sizeInBytesMax)
  }

  func term(at index: LogIndex) throws(StorageError) -> Term {
    if isFailing { throw error }
    return try disk.term(at: index)
  }

  func firstIndex() -> LogIndex { disk.firstIndex() }
  func lastIndex() -> LogIndex { disk.lastIndex() }
  func snapshot() throws(StorageError) -> Snapshot {
    if isFailing { throw error }
    return disk.snapshot()
  }
}

/// A node must never omit or discard entries that it cannot read. It halts or rejects the request instead.
@Suite("Storage read failures") struct FailingStorageTests {
  /// Returns a follower that has received entries at indexes 2 and 3 from node 1, the leader.
  private func follower() throws -> RawNode<FailingStorage> {
    var config = Config.published(id: 2)
    config.enableFastPath = true
    let state = ConfState(voters: [1, 2, 3])
    let disk = MemoryStorage(snapshot: Snapshot(confState: state, index: 0, term: 0), hardState: HardState())
    var node = try RawNode(underTest: config, storage: FailingStorage(disk: disk))
    var noop = Entry(term: 1, index: 1, content: ContentID(node: 1, incarnation: 1, sequence: 1))
    noop.insertedBy = .leader
    let entries = ["2x", "3x"].map { name in
      var entry = ScriptedCluster.entry(name)
      entry.term = 1
      entry.insertedBy = .leader
      return entry
    }
    try node.step(Message(kind: .append, to: 2, from: 1, term: 1, entries: [noop] + entries, commit: 1, fastPath: true))
    while node.hasReady() {
      try node.storage.disk.write(node.ready().storageWrite)
      node.advance()
    }
    #expect(node.basicStatus.applied == 1)
    // Until it restarts, the node has the last write in memory, and does not read it back.
    config.applied = 1
    node = try RawNode(underTest: config, storage: node.storage)
    try node.step(Message(kind: .heartbeat, to: 2, from: 1, term: 1, commit: 1, fastPath: true))
    try node.storage.disk.write(node.ready().storageWrite)
    node.advance()
    return node
  }

  @Test("A node that cannot read the entries it must report grants no vote") func vote() throws {
    var node = try follower()
    node.storage.isFailing = true
    // The candidate's log has a later last term but is shorter than this node's.
    try node.step(Message(kind: .vote, to: 2, from: 3, term: 3, logTerm: 2, index: 2, fastPath: true))
    #expect(node.haltReason != nil)
    #expect(!node.ready().messages.contains { $0.kind == .voteResponse && !$0.reject })
  }

  @Test("A node does not truncate entries that it cannot read and demote") func demotion() throws {
    var node = try follower()
    let noop = Entry(term: 2, index: 2, insertedBy: .leader, content: ContentID(node: 3, incarnation: 1, sequence: 1))
    var message = Message(kind: .append, to: 2, from: 3, term: 2, logTerm: 1, index: 1, entries: [noop], fastPath: true)
    node.storage.isFailing = true
    _ = try? node.step(message)
    #expect(node.replica.log.lastIndex == 3)
    #expect(!node.ready().messages.contains { $0.kind == .appendResponse && !$0.reject })
    node.advance()
    node.storage.isFailing = false
    message.term = 2
    try node.step(message)
    #expect(node.fastStatus.slots.map(\.index) == [3])
  }

  @Test("A node halts if it cannot read the entries to apply") func apply() throws {
    var node = try follower()
    node.storage.isFailing = true
    try node.step(Message(kind: .heartbeat, to: 2, from: 1, term: 1, commit: 3, fastPath: true))
    var readies = 0
    while node.hasReady() && readies < 9 {
      #expect(node.ready().committedEntries.isEmpty)
      node.advance()
      readies += 1
    }
    #expect(node.haltReason != nil && readies < 9)
  }

  /// A transient disk error.
  private struct Flicker: Error {}

  @Test("After a transient failure, reads are retried after 1, 2 and 4 ticks, and no entry is lost") func applyLater() throws {
    var node = try follower()
    node.storage.error = .failed(Flicker())
    node.storage.isFailing = true
    try node.step(Message(kind: .heartbeat, to: 2, from: 1, term: 1, commit: 3, fastPath: true))
    var pauses: [Int] = []
    for _ in 0..<3 {
      #expect(node.ready().committedEntries.isEmpty)
      node.advance()
      #expect(!node.hasReady(), "the retry waits for a tick")
      pauses.append(0)
      while !node.hasReady() {
        node.tick()
        pauses[pauses.count - 1] += 1
      }
    }
    #expect(pauses == [1, 2, 4] && node.haltReason == nil)
    node.storage.isFailing = false
    #expect(node.ready().committedEntries.map(\.index) == [2, 3])
  }

  @Test("A vote is withheld during a transient failure and granted afterwards") func voteLater() throws {
    var node = try follower()
    node.storage.error = .failed(Flicker())
    node.storage.isFailing = true
    let request = Message(kind: .vote, to: 2, from: 3, term: 3, logTerm: 2, index: 2, fastPath: true)
    try node.step(request)
    #expect(!node.ready().messages.contains { $0.kind == .voteResponse } && node.haltReason == nil)
    node.advance()
    node.storage.isFailing = false
    node.tick()
    try node.step(request)
    #expect(node.ready().messages.first { $0.kind == .voteResponse }?.entries.map(\.index) == [3])
  }

  @Test("A read failure is not mistaken for a conflict, so acknowledged entries are kept") func noFalseConflict() throws {
    var node = try follower()
    var known = node.replica.log.allEntries
    node.storage.error = .failed(Flicker())
    node.storage.isFailing = true
    known.removeLast()
    let message = Message(kind: .append, to: 2, from: 1, term: 1, entries: known, commit: 1, fastPath: true)
    // Resend from the start, as a leader would if it did not know this node's progress.
    node.replica.log.committed = 0
    #expect(throws: RaftError.storage(.failed(Flicker()))) { try node.step(message) }
    #expect(node.replica.log.lastIndex == 3 && node.fastStatus.slots.isEmpty)
  }

  @Test("A leader retries the entries after a read failure instead of sending a snapshot") func replication() throws {
    let state = ConfState(voters: [1], learners: [2])
    var disk = MemoryStorage(snapshot: Snapshot(confState: state, index: 1, term: 1), hardState: HardState(term: 1, commit: 3))
    try disk.append([Entry(term: 1, index: 2), Entry(term: 1, index: 3)])
    var config = Config.published(id: 1)
    config.applied = 3
    config.recordsDecisions = true
    var node = try RawNode(underTest: config, storage: FailingStorage(disk: disk))
    func drain(_ node: inout RawNode<FailingStorage>) throws -> [Message] {
      var messages: [Message] = []
      while node.hasReady() {
        let ready = node.ready()
        try node.storage.disk.write(ready.storageWrite)
        messages += ready.messages
        node.advance()
      }
      return messages
    }
    try node.campaign()
    _ = try drain(&node)
    node.storage.error = .failed(Flicker())
    node.storage.isFailing = true
    try node.step(Message(kind: .appendResponse, to: 1, from: 2, term: 2, logTerm: 1, index: 3, reject: true, rejectHint: 1))
    #expect(try drain(&node).isEmpty && node.haltReason == nil)
    #expect(node.takeDecisions().contains { if case .readFailed(_, .failed, 1) = $0 { true } else { false } })
    node.storage.isFailing = false
    node.tick()
    #expect(try drain(&node).contains { $0.kind == .append && $0.entries.map(\.index) == [2, 3, 4] })
  }

  @Test("A node that cannot read its storage fails to start with the storage error") func start() throws {
    var storage = FailingStorage(disk: MemoryStorage())
    storage.error = .failed(Flicker())
    storage.isFailing = true
    let error = #expect(throws: RaftError.self) { try RawNode(underTest: Config.published(id: 1), storage: storage) }
    #expect(error.map { "\($0)" } == "storage failed: Flicker()")
  }
}
