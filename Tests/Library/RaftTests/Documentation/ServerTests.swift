import Raft
import Testing

/// Runs the example loops from the documentation on a custom storage.
@Suite("The example loops from the documentation") struct ServerTests {
  private static func config(_ id: NodeID, fast: Bool, life: UInt64 = 0) -> Config {
    var config = Config.recommended(id: id)
    config.enableFastPath = fast
    config.seed = id.value + 100 * life
    return config
  }

  private static func servers(fast: Bool) throws -> [Server] {
    let start = StorageWrite(
      hardState: HardState(term: 1, commit: 1), snapshot: Snapshot(confState: ConfState(voters: [1, 2, 3]), index: 1, term: 1))
    return try (1...3).map { try Server(config: config($0, fast: fast), storage: RecordStorage(records: [start])) }
  }

  /// Delivers messages until none are left.
  private func settle(_ servers: inout [Server]) throws {
    while true {
      var messages: [Message] = []
      for place in servers.indices {
        try servers[place].processReady()
        messages += servers[place].outbox
        servers[place].outbox = []
      }
      if messages.isEmpty { return }
      for message in messages where Int(message.to) <= servers.count { try? servers[Int(message.to) - 1].node.step(message) }
    }
  }

  private func tick(_ servers: inout [Server], _ count: Int = 1) throws {
    for _ in 0..<count {
      for place in servers.indices { servers[place].tick() }
      try settle(&servers)
    }
  }

  @Test("The loop commits, responds, compacts the log and catches up a new node", arguments: [false, true])
  func synchronous(fast: Bool) throws {
    var servers = try Self.servers(fast: fast)
    try tick(&servers, 30)
    var expected: [UInt64: Int] = [:]
    for number in 1...120 {
      let place = number % 3
      expected[try servers[place].propose(Array("line \(number)".utf8)), default: 0] += 1
      try settle(&servers)
    }
    try tick(&servers, 40)
    for server in servers {
      #expect(server.answers.count == 40 && server.answers.allSatisfy { if case .committed = $0.1 { true } else { false } })
      #expect(server.application.lines == servers[0].application.lines && server.application.lines.count == 120)
      #expect(server.node.storage.firstIndex() > 100)
    }
    servers.append(try Server(config: Self.config(4, fast: fast), storage: RecordStorage()))
    let leader = try #require(servers.firstIndex { $0.node.basicStatus.softState.role == .leader })
    try servers[leader].node.proposeConfChange(.v1(ConfChange(kind: .addNode, node: 4)))
    try tick(&servers, 20)
    #expect(servers[3].application.lines == servers[0].application.lines)
  }

  @Test("After a failed write, a restart from disk loses nothing that was acknowledged", arguments: [false, true])
  func failedWrite(fast: Bool) throws {
    struct DiskFull: Error {}
    var servers = try Self.servers(fast: fast)
    try tick(&servers, 30)
    _ = try servers[0].propose(Array("kept".utf8))
    try tick(&servers, 5)
    servers[1].node.storage.writeFailure = DiskFull()
    _ = try servers[0].propose(Array("later".utf8))
    #expect(throws: StorageError.failed(DiskFull())) { try tick(&servers, 20) }
    // The failed `Ready` cannot be retried, so discard the node and restart from the synced records.
    let records = Array(servers[1].node.storage.records.prefix(servers[1].node.storage.syncedCount))
    servers[1] = try Server(config: Self.config(2, fast: fast, life: 1), storage: RecordStorage(records: records))
    try tick(&servers, 60)
    #expect(servers.allSatisfy { $0.application.lines == servers[0].application.lines && $0.application.lines.first == "kept" })
    #expect(servers[0].application.lines.contains("later"))
  }

  @Test("A client is answered although its forwarded proposal was dropped", arguments: [false, true])
  func droppedProposal(fast: Bool) throws {
    var servers = try Self.servers(fast: fast)
    try tick(&servers, 30)
    let follower = try #require(servers.firstIndex { $0.node.basicStatus.softState.role == .follower })
    servers[follower].node.fastProposalsSuspended = true
    let number = try servers[follower].propose(Array("dropped".utf8))
    try servers[follower].processReady()
    servers[follower].outbox = []
    try tick(&servers, 100)
    #expect(servers[follower].answers.map(\.0) == [number])
    #expect(servers[follower].answers.map(\.1) == [.unknown])
  }

  @Test("The asynchronous loop survives a leader that removes itself while it is writing", arguments: [false, true])
  func removedLeader(fast: Bool) throws {
    let start = StorageWrite(
      hardState: HardState(term: 1, commit: 1), snapshot: Snapshot(confState: ConfState(voters: [1, 2, 3]), index: 1, term: 1))
    var servers = try (1...3).map { (id: NodeID) in
      var config = Self.config(id, fast: fast)
      config.asyncStorageWrites = true
      return try AsynchronousServer(config: config, storage: RecordStorage(records: [start]))
    }
    try servers[0].node.campaign()
    for round in 0..<120 {
      if round == 20 { try servers[0].node.proposeConfChange(.v1(ConfChange(kind: .removeNode, node: 1))) }
      if round > 20 { _ = try? servers[0].propose(Array("\(round)".utf8)) }
      for place in servers.indices {
        if round > 40 { servers[place].tick() }
        try servers[place].processReady()
        try servers[place].applyOne()
        while !servers[place].appendQueue.isEmpty { try servers[place].writeOne() }
        let messages = servers[place].outbox
        servers[place].outbox = []
        for message in messages { servers[Int(message.to) - 1].receive(message) }
      }
    }
    #expect(servers[0].node.status.config.voters.voters == [2, 3])
    #expect([2, 3].contains(servers[1].leader))
  }

  @Test("The asynchronous loop works whichever thread is slow", arguments: [false, true])
  func asynchronous(fast: Bool) throws {
    let start = StorageWrite(
      hardState: HardState(term: 1, commit: 1), snapshot: Snapshot(confState: ConfState(voters: [1, 2, 3]), index: 1, term: 1))
    var servers = try (1...3).map { (id: NodeID) in
      var config = Self.config(id, fast: fast)
      config.asyncStorageWrites = true
      return try AsynchronousServer(config: config, storage: RecordStorage(records: [start]))
    }
    var random = SeededRandom(seed: 7)
    var number = 0
    for round in 0..<12_000 {
      // Halfway through, add a fourth node. It needs a snapshot whose configuration includes it.
      if round == 6_000 {
        var config = Self.config(4, fast: fast)
        config.asyncStorageWrites = true
        servers.append(try AsynchronousServer(config: config, storage: RecordStorage()))
        try servers[0].node.proposeConfChange(.v1(ConfChange(kind: .addNode, node: 4)))
      }
      let place = random.below(servers.count)
      try servers[place].processReady()
      if random.below(2) == 0 { try servers[place].writeOne() }
      if random.below(3) == 0 { try servers[place].applyOne() }
      if round % 20 == 0 { for place in servers.indices { servers[place].tick() } }
      if round > 2_000 && round % 20 == 0 && servers[place].leader != noNode {
        number += 1
        _ = try? servers[place].propose(Array("\(number)".utf8))
      }
      let messages = servers[place].outbox
      servers[place].outbox = []
      for message in messages { servers[Int(message.to) - 1].receive(message) }
    }
    let shortest = servers.map(\.application.lines.count).min() ?? 0
    #expect(shortest > 200 && servers.allSatisfy { $0.application.lines.prefix(shortest) == servers[0].application.lines.prefix(shortest) })
    #expect(servers.map(\.answers.count).reduce(0, +) > 200)
    #expect(servers.allSatisfy { $0.node.storage.firstIndex() > 100 })
  }
}
