import Raft
import Testing

@Suite("The Node actor and its callers") struct NodeCallerTests {
  private func config(_ change: (inout Config) -> Void = { _ in }) -> Config {
    var config = Config.published(id: 1)
    change(&config)
    return config
  }

  private func processReady(_ ready: Ready, _ node: Node<MemoryStorage>) async throws {
    try await node.persist(ready)
    for entry in ready.committedEntries {
      if let change = try entry.confChange() { try await node.applyConfChange(change) }
    }
    await node.advance()
  }

  /// Returns the idle leader of a single-node cluster.
  private func leader() async throws -> Node<MemoryStorage> {
    let node = try Node.start(config: config(), storage: MemoryStorage(), peers: [Peer(id: 1)])
    var readies = node.readies.makeAsyncIterator()
    try await processReady(try #require(try await readies.next()), node)
    try await node.campaign()
    while await node.basicStatus.applied < 2 { try await processReady(try #require(try await readies.next()), node) }
    return node
  }

  /// Yields until the condition holds, without depending on timing.
  private func wait(until condition: () async -> Bool) async {
    while await !condition() { await Task.yield() }
  }

  @Test("Work that accumulates for a slow application is batched into one Ready")
  func batching() async throws {
    let node = try await leader()
    var readies = node.readies.makeAsyncIterator()
    try await node.propose([0])
    let first = try #require(try await readies.next())
    for payload in 1...100 { try await node.propose([UInt8(payload)]) }
    try await processReady(first, node)
    let second = try #require(try await readies.next())
    #expect(second.entries.map(\.data) == (1...100).map { [UInt8($0)] })
    #expect(second.committedEntries.map(\.data) == [[0]])
  }

  @Test("Cancelling a waiting proposal keeps the others in order")
  func cancelledAmongOthers() async throws {
    let node = try Node.start(config: config(), storage: MemoryStorage(), peers: [Peer(id: 1)])
    var readies = node.readies.makeAsyncIterator()
    try await processReady(try #require(try await readies.next()), node)
    var proposals: [Task<Void, any Error>] = []
    for payload in UInt8(1)...5 {
      proposals.append(Task { try await node.propose([payload]) })
      await wait { await node.waitingProposalCount == Int(payload) }
    }
    for cancelled in [1, 3] {
      proposals[cancelled].cancel()
      await #expect(throws: CancellationError.self) { try await proposals[cancelled].value }
    }
    try await node.campaign()
    var applied: [[UInt8]] = []
    while applied.count < 3 {
      let ready = try #require(try await readies.next())
      applied += ready.committedEntries.map(\.data).filter { $0.count == 1 }
      try await processReady(ready, node)
    }
    #expect(applied == [[1], [3], [5]])
  }

  @Test("A delivered Ready survives the cancellation of the task that requested it")
  func readyNotLost() async throws {
    let node = try await leader()
    let consumer = Task {
      var readies = node.readies.makeAsyncIterator()
      let ready = try await readies.next()
      // Wait here for the cancellation, so that the next call always sees it.
      while !Task.isCancelled { await Task.yield() }
      return (ready, try await readies.next())
    }
    await wait { await node.waitingConsumerCount == 1 }
    try await node.propose([7])
    consumer.cancel()
    let (ready, next) = try await consumer.value
    #expect(ready?.entries.map(\.data) == [[7]])
    #expect(next == nil)
    try await processReady(try #require(ready), node)
    var readies = node.readies.makeAsyncIterator()
    #expect(try await readies.next()?.committedEntries.map(\.data) == [[7]])
  }

  @Test("A node stopped with a Ready outstanding restarts from what was persisted")
  func stoppedInBetween() async throws {
    let node = try await leader()
    var readies = node.readies.makeAsyncIterator()
    try await node.propose([7])
    let ready = try #require(try await readies.next())
    try await node.persist(ready)
    await node.stop()
    await node.advance()
    #expect(try await readies.next() == nil)
    let again = try Node.restart(config: config(), storage: await node.storage)
    #expect(await again.storage.lastIndex() == 3)
    var later = again.readies.makeAsyncIterator()
    // The membership is in the log, so it is applied again after the restart.
    try await processReady(try #require(try await later.next()), again)
    try await again.campaign()
    while true {
      let ready = try #require(try await later.next())
      try await processReady(ready, again)
      if ready.committedEntries.contains(where: { $0.data == [7] }) { break }
    }
  }

  @Test("A halted node fails both waiting and later calls")
  func halted() async throws {
    var storage = MemoryStorage(
      snapshot: Snapshot(confState: ConfState(voters: [1, 2]), index: 1, term: 1), hardState: HardState(term: 1, commit: 3))
    try storage.append([Entry(term: 1, index: 2), Entry(term: 1, index: 3)])
    let node = try Node.restart(config: config(), storage: storage)
    let waiting = Task { try await node.propose([1]) }
    await wait { await node.waitingProposalCount == 1 }
    // Compact the log past the applied index, which discards entries that the node still needs.
    try await node.withStorage { storage throws(StorageError) in
      try storage.createSnapshot(at: 3, confState: ConfState(voters: [1, 2]), data: [])
      try storage.compact(to: 3)
    }
    var readies = node.readies.makeAsyncIterator()
    await #expect(throws: RaftError.self) { try await readies.next() }
    let reason = try #require(await node.haltReason)
    await #expect(throws: RaftError.halted(reason)) { try await node.nextReady() }
    #expect(await node.basicStatus.haltReason == reason)
    #expect(await node.basicStatus.softState == SoftState())
    await #expect(throws: RaftError.halted(reason)) { try await waiting.value }
    await #expect(throws: RaftError.halted(reason)) { try await node.propose([2]) }
    await #expect(throws: RaftError.halted(reason)) { try await node.campaign() }
    await #expect(throws: RaftError.halted(reason)) { try await node.commit([2]) }
    await #expect(throws: RaftError.halted(reason)) { try await node.readIndex() }
    await #expect(throws: RaftError.halted(reason)) { try await node.transferLeader(to: 2) }
  }

  @Test("A restart on the fast track persists a new incarnation in the first Ready")
  func incarnations() async throws {
    let node = try Node.start(config: config { $0.enableFastPath = true }, storage: MemoryStorage(), peers: [Peer(id: 1)])
    var readies = node.readies.makeAsyncIterator()
    try await processReady(try #require(try await readies.next()), node)
    #expect(await node.storage.hardState.incarnation == 1)
    await node.stop()
    let again = try Node.restart(config: config { $0.enableFastPath = true }, storage: await node.storage)
    var later = again.readies.makeAsyncIterator()
    #expect(try await later.next()?.hardState?.incarnation == 2)
  }
}
