import Raft
import RaftServer
import Testing

/// A storage that reports success, and keeps no entries after `lastKept`.
private struct ForgetfulStorage: ServerStorage {
  let lastKept: LogIndex
  var base = MemoryStorage()
  let byteCount = 0
  let isBroken = false

  mutating func write(_ write: StorageWrite, mustSync: Bool) throws(StorageError) {
    if write.entries.last?.index ?? 0 <= lastKept { try base.write(write) }
  }

  mutating func keep(_ snapshot: Snapshot, leadingEntries: Int) throws(StorageError) {}
  func close() {}
  func initialState() throws(StorageError) -> InitialState { base.initialState() }
  func entries(from first: LogIndex, to end: LogIndex, sizeInBytesMax: UInt64) throws(StorageError) -> [Entry] {
    try base.entries(from: first, to: end, sizeInBytesMax: sizeInBytesMax)
  }
  func term(at index: LogIndex) throws(StorageError) -> Term { try base.term(at: index) }
  func firstIndex() -> LogIndex { base.firstIndex() }
  func lastIndex() -> LogIndex { base.lastIndex() }
  func snapshot() throws(StorageError) -> Snapshot { base.snapshot() }
}

@Suite("A storage that drops writes", .hangLimit) struct ForgetfulStorageTests {
  @Test("stops its node before a command is answered", arguments: [1, 2] as [LogIndex]) func stops(lastKept: LogIndex) async throws {
    let servers = try ServerNodes()
    var config = ServerConfig(id: 1, members: [1: servers.address(of: 1)])
    config.tick = .milliseconds(10)
    config.requestTimeoutTicks = 3000
    var storage = ForgetfulStorage(lastKept: lastKept)
    try storage.initialize(for: config, at: servers.address(of: 1))
    let node = try ReplicatedNode(
      config: config, transport: try TCPTransport(node: 1, address: servers.address(of: 1)), storage: storage,
      stateMachine: History(), logger: LogLines().logger)
    let run = Task { try await node.run() }
    await #expect(throws: ServerError.self) { try await node.propose([1]) }
    run.cancel()
    await #expect { try await run.value } throws: { "\($0)".contains("the stored log ends at index") }
    try await servers.end()
  }

  @Test("Without metadata, it still records that a joiner was initialized") func joiner() throws {
    var storage = ForgetfulStorage(lastKept: .max)
    let config = ServerConfig(id: 1, members: [:])
    try storage.initialize(for: config, at: "127.0.0.1:1")
    #expect(throws: StartupError.self) { try storage.initialize(for: config, at: "127.0.0.1:1") }
  }
}
