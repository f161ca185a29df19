import Raft
import Testing

/// An entry is applied once it is committed and durable. The commit index may be persisted later, so a crash can leave the applied index
/// ahead of the stored commit index.
@Suite("An applied index ahead of the stored commit index") struct AppliedAheadTests {
  private func storage(fast: Bool, commit: LogIndex) throws -> MemoryStorage {
    let snapshot = Snapshot(confState: ConfState(voters: [1, 2, 3]), index: 0, term: 0)
    let state = HardState(term: 2, vote: 2, commit: commit, incarnation: fast ? 1 : 0)
    var storage = MemoryStorage(snapshot: snapshot, hardState: state)
    try storage.append(
      (1...4).map {
        Entry(
          term: 2, index: $0, insertedBy: fast ? .leader : .unknown,
          content: fast ? ContentID(node: 2, incarnation: 1, sequence: $0) : .none, data: [UInt8($0)])
      })
    return storage
  }

  private func config(fast: Bool, asynchronous: Bool, applied: LogIndex) -> Config {
    var config = Config.published(id: 1)
    config.enableFastPath = fast
    config.asyncStorageWrites = asynchronous
    config.applied = applied
    return config
  }

  @Test("The node treats applied entries as committed, and persists that commit index", arguments: [false, true])
  func classic(asynchronous: Bool) throws {
    let config = config(fast: false, asynchronous: asynchronous, applied: 3)
    var node = try RawNode(config: config, storage: try storage(fast: false, commit: 1))
    #expect(node.basicStatus.hardState.commit == 3 && node.basicStatus.applied == 3)
    let ready = node.ready()
    #expect(ready.committedEntries.isEmpty, "nothing is applied twice")
    let state = asynchronous ? ready.messages.first { $0.kind == .storageAppend }?.storageWrite.hardState : ready.hardState
    #expect(state == HardState(term: 2, vote: 2, commit: 3))
  }

  @Test("R15: on the fast track the commit index is unchanged, because an applied entry's term may not be final", arguments: [false, true])
  func fast(asynchronous: Bool) throws {
    let config = config(fast: true, asynchronous: asynchronous, applied: 3)
    let node = try RawNode(config: config, storage: try storage(fast: true, commit: 1))
    #expect(node.basicStatus.hardState.commit == 1 && node.basicStatus.applied == 3)
  }

  @Test("A node whose applied index is beyond its log fails to start", arguments: [false, true])
  func beyondTheLog(asynchronous: Bool) throws {
    let config = config(fast: false, asynchronous: asynchronous, applied: 5)
    let error = #expect(throws: RaftError.self) { try RawNode(config: config, storage: try storage(fast: false, commit: 1)) }
    #expect(error?.description.contains("applied 5 is out of range [0, 4]") == true)
  }

  @Test("Entries are applied only after they are persisted", arguments: [false, true]) func durableFirst(fast: Bool) throws {
    var config = config(fast: fast, asynchronous: true, applied: 0)
    config.recordsDecisions = true
    let snapshot = Snapshot(confState: ConfState(voters: [1]), index: 0, term: 0)
    var node = try RawNode(config: config, storage: MemoryStorage(snapshot: snapshot, hardState: HardState()))
    try node.campaign()
    var waiting: [Message] = []
    var applied: LogIndex = 0
    while true {
      while node.hasReady() {
        for message in node.ready().messages {
          if message.kind == .storageAppend { waiting.append(message) }
          guard message.kind == .storageApply, let last = message.entries.last else { continue }
          #expect(last.index <= node.storage.lastIndex())
          applied = last.index
          for response in message.responses { try node.step(response) }
        }
      }
      if waiting.isEmpty { break }
      let write = waiting.removeFirst()
      try node.storage.write(write.storageWrite)
      for response in write.responses { try node.step(response) }
    }
    #expect(applied == 1)
  }
}
