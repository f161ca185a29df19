import Raft
import Testing

@Suite("D6, D8, D12: a halt and a rejection survive a restart, and nothing else halts a node") struct KeptHaltTests {
  /// What a log beside a `MemoryStorage` holds: the writes of the `Ready`s, and no notes.
  private func rebuilt(from writes: [StorageWrite]) throws -> MemoryStorage {
    var storage = MemoryStorage()
    for write in writes { try storage.write(write) }
    return storage
  }

  private func heartbeat(fast: Bool, to id: NodeID = 2) -> Message {
    Message(kind: .heartbeat, to: id, from: 1, term: 2, commit: 5, fastPath: fast)
  }

  @Test("An application that stops at the halt has stored it in its own log", arguments: [false, true]) func ownLog(fast: Bool) throws {
    let config = Config(id: 2, enableFastPath: fast)
    var node = try RawNode(config: config, storage: MemoryStorage())
    let error = #expect(throws: RaftError.self) { try node.step(heartbeat(fast: fast)) }
    guard case .halting = error else {
      Issue.record("\(String(describing: error))")
      return
    }
    var writes: [StorageWrite] = []
    while node.haltReason == nil && node.hasReady() {
      let ready = node.ready()
      #expect(ready.mustSync && ready.messages.isEmpty)
      writes.append(ready.storageWrite)
      try node.storage.write(ready.storageWrite)
      node.advance()
    }
    #expect(node.haltReason?.contains("has lost its disk") == true)
    #expect(try RawNode(config: config, storage: rebuilt(from: writes)).haltReason != nil)
  }

  @Test("So has one whose actor is idle when the heartbeat arrives", arguments: [false, true]) func actor(fast: Bool) async throws {
    let config = Config(id: 2, enableFastPath: fast)
    let node = try Node.restart(config: config, storage: MemoryStorage())
    let loop = Task {
      var writes: [StorageWrite] = []
      do {
        for try await ready in node.readies {
          writes.append(ready.storageWrite)
          try await node.persist(ready)
          await node.advance()
        }
      } catch RaftError.halted {}
      return writes
    }
    while await node.waitingConsumerCount == 0 { await Task.yield() }
    try? await node.step(heartbeat(fast: fast))
    #expect(try await RawNode(config: config, storage: rebuilt(from: loop.value)).haltReason != nil)
  }

  @Test("The asynchronous loop stores it, also behind an earlier write", arguments: [false, true]) func asynchronous(fast: Bool) throws {
    var config = Config(id: 2, enableFastPath: fast)
    config.asyncStorageWrites = true
    var server = try AsynchronousServer(config: config, storage: RecordStorage())
    server.receive(Message(kind: .append, to: 2, from: 1, term: 2, logTerm: 2, index: 5, fastPath: fast))
    try server.processReady()
    server.receive(heartbeat(fast: fast))
    #expect(throws: RaftError.self) {
      for _ in 0..<5 {
        try server.processReady()
        try server.writeOne()
      }
    }
    #expect(server.appendQueue.isEmpty)
    #expect(try RawNode(config: config, storage: RecordStorage(records: server.node.storage.records)).haltReason != nil)
  }

  @Test("A rebuilt storage starts only with the membership that the state machine has saved", arguments: [false, true])
  func rejection(fast: Bool) throws {
    let pond = try Pond(fast: fast)
    for member in pond.all { member.answer = { node, _ in node.rejectConfChange() } }
    var config = pond.config(1)
    func copy() throws -> MemoryStorage {
      let storage = pond[1].node.storage
      config.applied = pond[1].applied
      let entries = try storage.entries(from: 1, to: storage.lastIndex() + 1, sizeInBytesMax: .max)
      return try rebuilt(from: [StorageWrite(hardState: storage.hardState, entries: entries)])
    }
    func voters(on storage: MemoryStorage) throws -> [NodeID] {
      try RawNode(config: config, storage: storage).status.config.voters.voters.ids
    }
    #expect(try voters(on: copy()) == [1, 2, 3])
    try pond[1].change(.removeNode, 2)
    try pond.run(3)
    var storage = try copy()
    let error = #expect(throws: RaftError.self) { try voters(on: storage) }
    #expect(error?.description.contains("appliedConfState") == true)
    storage.appliedConfState = pond[1].members
    #expect(try voters(on: storage) == [1, 2, 3] && voters(on: pond[1].node.storage) == [1, 2, 3])
  }

  @Test("A machine that is added under a new ID refuses a heartbeat for its former one", arguments: [false, true])
  func newID(fast: Bool) throws {
    var node = try RawNode(config: Config(id: 4, enableFastPath: fast), storage: MemoryStorage())
    #expect(throws: RaftError.malformedMessage("MsgHeartbeat from 1 is for node 3, but this is node 4")) {
      try node.step(heartbeat(fast: fast, to: 3))
    }
    #expect(node.basicStatus.hardState.vote == nil && node.basicStatus.hardState.term == 0)
  }

  @Test("A failed read never drops a founder", arguments: [UInt64(1), 1 << 20]) func unreadableFounders(sizePerReady: UInt64) throws {
    var config = Config(id: 1)
    config.committedSizePerReadyMax = sizePerReady
    var node = try RawNode(config: config, storage: UnreadableStorage())
    try node.bootstrap(peers: (1...3).map { Peer(id: $0) })
    try node.storage.memory.write(node.ready().storageWrite)
    node = try RawNode(config: config, storage: node.storage)
    #expect(node.ready().committedEntries.count == (sizePerReady == 1 ? 1 : 3))
    node.storage.isReadable = false
    let members = node.rejectConfChange()
    if sizePerReady == 1 {
      #expect(members.voters.isEmpty && node.haltReason?.contains("cannot read the entries of the bootstrap") == true)
    } else {
      #expect(members.voters == [1, 2, 3] && node.haltReason == nil)
    }
  }
}

private struct UnreadableStorage: Storage {
  struct Failure: Error {}

  var memory = MemoryStorage()
  var isReadable = true

  var membershipSource: MembershipSource { .snapshot }
  func initialState() -> InitialState { memory.initialState() }
  func firstIndex() -> LogIndex { memory.firstIndex() }
  func lastIndex() -> LogIndex { memory.lastIndex() }
  func snapshot() -> Snapshot { memory.snapshot() }
  func term(at index: LogIndex) throws(StorageError) -> Term { try memory.term(at: index) }
  mutating func store(_ note: StorageNote) { memory.store(note) }

  func entries(from first: LogIndex, to end: LogIndex, sizeInBytesMax: UInt64) throws(StorageError) -> [Entry] {
    guard isReadable else { throw .failed(Failure()) }
    return try memory.entries(from: first, to: end, sizeInBytesMax: sizeInBytesMax)
  }
}
