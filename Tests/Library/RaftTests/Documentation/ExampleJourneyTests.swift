import Raft
import Testing

/// What the journey needs of an article's server.
private protocol ExampleServer {
  var node: RawNode<RecordStorage> { get set }
  var application: Notebook { get }
  var outbox: [Message] { get set }

  init(config: Config, storage: RecordStorage) throws
  mutating func propose(_ payload: [UInt8]) throws -> UInt64
  mutating func tick()
  mutating func receive(_ message: Message)
  mutating func work() throws
}

extension Server: ExampleServer {
  fileprivate mutating func work() throws { try processReady() }
}

extension AsynchronousServer: ExampleServer {
  fileprivate mutating func work() throws {
    repeat {
      try processReady()
      try applyOne()
      try writeOne()
    } while node.hasReady() || !applyQueue.isEmpty || !appendQueue.isEmpty
  }
}

/// Example servers on a network that loses and repeats messages, and loses the first snapshot for each node.
private struct Journey<Example: ExampleServer> {
  let fast: Bool
  let foundsBySnapshot: Bool
  var servers: [Example] = []
  var random = SeededRandom(seed: 5)
  var lostSnapshots: Set<NodeID> = []
  var written: [String] = []

  func start(_ id: NodeID, records: [StorageWrite]) throws -> Example {
    var config = Config(id: id)
    config.enableFastPath = fast
    config.asyncStorageWrites = Example.self == AsynchronousServer.self
    return try Example(config: config, storage: RecordStorage(records: records))
  }

  mutating func addServer() throws {
    let founding = StorageWrite(snapshot: Snapshot(confState: ConfState(voters: [1, 2, 3])))
    var server = try start(NodeID(servers.count + 1), records: foundsBySnapshot ? [founding] : [])
    if !foundsBySnapshot && servers.count < 3 { try server.node.bootstrap(peers: (1...3).map { Peer(id: $0) }) }
    servers.append(server)
  }

  mutating func cutPower() throws {
    servers = try servers.map { try start($0.node.basicStatus.id, records: Array($0.node.storage.records[..<$0.node.storage.syncedCount])) }
  }

  mutating func tick() throws {
    for place in servers.indices { servers[place].tick() }
    while true {
      for place in servers.indices { try servers[place].work() }
      let messages = servers.flatMap(\.outbox)
      if messages.isEmpty { return }
      for place in servers.indices { servers[place].outbox = [] }
      for message in messages { deliver(message) }
    }
  }

  private mutating func deliver(_ message: Message) {
    if message.kind == .snapshot && lostSnapshots.insert(message.to).inserted { return }
    for _ in 0..<[0, 2, 1, 1, 1, 1, 1, 1, 1, 1][random.below(10)] { servers[Int(message.to) - 1].receive(message) }
  }

  /// Ticks until `isDone`, and calls `attempt` at the first tick and now and then afterwards.
  mutating func run(until isDone: ([Example]) -> Bool, attempt: (inout [Example]) throws -> Void = { _ in }) throws {
    for count in 0..<2000 where !isDone(servers) {
      if count % 40 == 0 { try? attempt(&servers) }
      try tick()
    }
    let hasFinished = isDone(servers)
    try #require(hasFinished)
  }

  mutating func write(_ count: Int) throws {
    for _ in 0..<count {
      let line = "line \(written.count)"
      let place = written.count % servers.count
      try run(until: { $0[place].application.lines.contains(line) }, attempt: { _ = try $0[place].propose(Array(line.utf8)) })
      written.append(line)
    }
  }

  mutating func expectEveryLine() throws {
    try write(1)
    try run { servers in servers.allSatisfy { $0.application.lines == servers[0].application.lines } }
    // A line that was retried may be there twice.
    #expect(Set(servers[0].application.lines) == Set(written))
  }

  mutating func travel() throws {
    for _ in 1...3 { try addServer() }
    try write(110)
    try expectEveryLine()
    #expect(servers.allSatisfy { $0.node.storage.firstIndex() > 100 })
    try cutPower()
    try expectEveryLine()
    try addServer()
    try run(
      until: { $0.allSatisfy { $0.node.status.config.voters.voters == [1, 2, 3, 4] } },
      attempt: { try $0[0].node.proposeConfChange(.v1(ConfChange(kind: .addNode, node: 4))) })
    #expect(lostSnapshots.contains(4))
    try expectEveryLine()
    try cutPower()
    try expectEveryLine()
  }
}

@Suite("The articles' servers go through snapshots, restarts, a new member and lost messages") struct ExampleJourneyTests {
  @Test(arguments: [false, true], [false, true]) func synchronous(fast: Bool, foundsBySnapshot: Bool) throws {
    var journey = Journey<Server>(fast: fast, foundsBySnapshot: foundsBySnapshot)
    try journey.travel()
  }

  @Test(arguments: [false, true], [false, true]) func asynchronous(fast: Bool, foundsBySnapshot: Bool) throws {
    var journey = Journey<AsynchronousServer>(fast: fast, foundsBySnapshot: foundsBySnapshot)
    try journey.travel()
  }

  @Test("A server on a lost disk throws the reason, although it swallows the errors of messages", arguments: [false, true])
  func lostDisk(isAsync: Bool) throws {
    func check<Example: ExampleServer>(_ type: Example.Type) throws {
      var journey = Journey<Example>(fast: false, foundsBySnapshot: false)
      for _ in 1...3 { try journey.addServer() }
      try journey.write(3)
      let follower = try #require(journey.servers.firstIndex { $0.node.basicStatus.softState.role == .follower })
      journey.servers[follower] = try journey.start(NodeID(follower + 1), records: [])
      let error = #expect(throws: RaftError.self) { for _ in 0..<5 { try journey.tick() } }
      #expect(error?.description.contains("has lost its disk") == true)
    }
    if isAsync { try check(AsynchronousServer.self) } else { try check(Server.self) }
  }
}
