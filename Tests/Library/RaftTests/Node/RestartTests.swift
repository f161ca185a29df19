import Raft
import Testing

@Suite("Restarting as the documentation says") struct RestartTests {
  private static func change(_ kind: ConfChangeKind, _ node: NodeID) -> AnyConfChange { .v1(ConfChange(kind: kind, node: node)) }

  /// Node 1 is alone at indexes 1 and 2, and then adds 2 and 3. Nil stands for an ordinary entry.
  private static let growth = [change(.addNode, 1), nil, change(.addNode, 2), change(.addNode, 3), nil]

  private func storage(_ log: [AnyConfChange?] = growth, snapshotAt index: LogIndex = 0, voters: [NodeID] = [1]) throws -> MemoryStorage {
    var storage = MemoryStorage()
    for change in log {
      let (kind, data) = change?.encoded() ?? (.normal, [7])
      // Only a bootstrap's entries have term 1.
      try storage.append([Entry(term: storage.lastIndex() == 0 ? 1 : 2, index: storage.lastIndex() + 1, kind: kind, data: data)])
    }
    storage.setHardState(HardState(term: 2, commit: storage.lastIndex()))
    if index > 0 { try storage.createSnapshot(at: index, confState: ConfState(voters: voters), data: []) }
    // A storage that no node has run on counts as rebuilt.
    return try RawNode(config: config(), storage: storage).storage
  }

  private func config(applied: LogIndex = 0) -> Config {
    var config = Config.published(id: 1)
    config.applied = applied
    return config
  }

  private func members(_ storage: some Storage, applied: LogIndex) throws -> ConfState {
    try RawNode(config: config(applied: applied), storage: storage).replica.tracker.confState
  }

  @Test("The membership includes the applied changes after the snapshot, and no others", arguments: [0, 2] as [LogIndex])
  func membership(snapshotIndex: LogIndex) throws {
    let storage = try storage(snapshotAt: snapshotIndex)
    #expect(try members(storage, applied: 2).voters == [1])
    #expect(try members(storage, applied: 3).voters == [1, 2])
    #expect(try members(storage, applied: 5).voters == [1, 2, 3])
  }

  @Test("Joint changes are restored, and invalid ones are skipped") func jointMembership() throws {
    let changes = [ConfChangeSingle(kind: .addNode, node: 2), ConfChangeSingle(kind: .addLearnerNode, node: 1)]
    let log = [Self.change(.addNode, 1), Self.change(.removeNode, 1), .v2(ConfChangeV2(changes: changes)), .v2(ConfChangeV2())]
    #expect(try members(storage(log), applied: 3) == ConfState(voters: [2], votersOutgoing: [1], learnersNext: [1], autoLeave: true))
    #expect(try members(storage(log), applied: 4) == ConfState(voters: [2], learners: [1]))
  }

  @Test("A storage's own membership is used unchanged") func ownMembership() throws {
    var memory = try storage(snapshotAt: 2)
    memory.appliedConfState = ConfState(voters: [1, 3])
    #expect(try members(UserStorage(memory: memory), applied: 5).voters == [1, 3])
    var behindSnapshot = try storage(snapshotAt: 4, voters: [1, 2, 3])
    behindSnapshot.appliedConfState = ConfState(voters: [1])
    #expect(throws: Never.self) { try Node.restart(config: config(applied: 2), storage: UserStorage(memory: behindSnapshot)) }
    memory.appliedConfState = ConfState(voters: [1])
    #expect(try members(memory, applied: 5).voters == [1])
  }

  @Test("A storage that does not say which membership it returns is refused only if that matters") func unspecifiedSource() throws {
    #expect(try members(UserStorage(memory: storage()), applied: 5).voters == [1, 2, 3])
    #expect(try members(UserStorage(memory: storage(snapshotAt: 4, voters: [1, 2, 3])), applied: 5).voters == [1, 2, 3])
    let error = #expect(throws: RaftError.self) { try members(UserStorage(memory: storage(snapshotAt: 2)), applied: 5) }
    #expect(error?.description.contains("implement Storage.membershipSource") == true)
  }

  @Test("A restart skips the trailing entries that the snapshot covers") func trailingEntries() async throws {
    let storage = try storage([Self.change(.addNode, 1), nil, nil, nil], snapshotAt: 3)
    let node = try Node.restart(config: config(), storage: storage)
    #expect(try await node.nextReady()?.committedEntries.map(\.index) == [4])
    var raw = try RawNode(config: config(), storage: storage)
    #expect(raw.ready().committedEntries.map(\.index) == [4])
  }

  @Test("Node refuses a state machine that needs the snapshot", arguments: [false, true]) func behindSnapshot(isCompacted: Bool) throws {
    var storage = try storage(snapshotAt: 4, voters: [1, 2, 3])
    if isCompacted { try storage.compact(to: 4) }
    let error = #expect(throws: RaftError.self) { try Node.restart(config: config(applied: 2), storage: storage) }
    #expect(error?.description.contains("applied 2 is behind the snapshot at 4; restore the state machine") == true)
  }

  @Test("A reply that was delayed across a restart does not answer a new read") func delayedReadReply() async throws {
    func startAndRead() async throws -> (node: Node<MemoryStorage>, read: Task<LogIndex, any Error>, request: Message) {
      let node = try Node.restart(config: config(applied: 5), storage: storage(snapshotAt: 5, voters: [1, 2, 3]))
      try await node.step(Message(kind: .heartbeat, to: 1, from: 2, term: 2))
      let read = Task { try await node.readIndex() }
      while await node.waitingReadCount == 0 { await Task.yield() }
      let messages = try await node.nextReady()?.messages
      await node.advance()
      return (node, read, try #require(messages?.first { $0.kind == .readIndex }))
    }
    let before = try await startAndRead()
    await before.node.stop()
    let after = try await startAndRead()
    try await after.node.step(Message(kind: .readIndexResponse, to: 1, from: 2, term: 2, index: 4, entries: before.request.entries))
    try await after.node.step(Message(kind: .readIndexResponse, to: 1, from: 2, term: 2, index: 5, entries: after.request.entries))
    _ = try await after.node.nextReady()
    #expect(try await after.read.value == 5)
  }

  @Test("A snapshot does not overtake a membership change that is being applied", arguments: [false, true])
  func snapshotDuringConfChange(isBatched: Bool) async throws {
    let node = try Node.restart(config: config(applied: 3), storage: storage(snapshotAt: 3, voters: [1, 2]))
    let ready = try #require(try await node.nextReady())
    var message = Message(kind: .snapshot, to: 1, from: 2, term: 2)
    message.snapshot = Snapshot(confState: ConfState(voters: [1, 2, 4]), index: 9, term: 2)
    if isBatched { try await node.step(batch: [message]) } else { try await node.step(message) }
    let change = try #require(try ready.committedEntries[0].confChange())
    #expect(try await node.applyConfChange(change).voters == [1, 2, 3])
    await node.advance()
    #expect(await node.status.config.voters.voters.ids == [1, 2, 4])
  }
}

/// A storage that leaves `membershipSource` at its default.
private struct UserStorage: Storage {
  let memory: MemoryStorage

  func store(_ note: StorageNote) throws(StorageError) { throw .unavailable }
  func initialState() -> InitialState { memory.initialState() }
  func firstIndex() -> LogIndex { memory.firstIndex() }
  func lastIndex() -> LogIndex { memory.lastIndex() }
  func snapshot() -> Snapshot { memory.snapshot() }
  func term(at index: LogIndex) throws(StorageError) -> Term { try memory.term(at: index) }

  func entries(from first: LogIndex, to end: LogIndex, sizeInBytesMax: UInt64) throws(StorageError) -> [Entry] {
    try memory.entries(from: first, to: end, sizeInBytesMax: sizeInBytesMax)
  }
}
