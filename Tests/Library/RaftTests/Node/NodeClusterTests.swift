import Raft
import Testing

@Suite("Three Node actors with many proposing tasks") struct NodeClusterTests {
  /// The payloads that each node has applied.
  private actor Applied {
    private(set) var payloads: [NodeID: [[UInt8]]] = [:]

    private(set) var hasMove = false
    private(set) var indexes: [[UInt8]: LogIndex] = [:]

    func note(stored entries: [Entry]) {
      for entry in entries {
        indexes[entry.data] = entry.index
        if entry.content.isMoved { hasMove = true }
      }
    }

    func add(_ entries: [Entry], at node: NodeID) {
      payloads[node, default: []] += entries.filter { $0.kind == .normal && !$0.data.isEmpty }.map(\.data)
    }

    /// Whether `nodes` nodes have each applied at least `count` payloads.
    func isComplete(nodes: Int, payloads count: Int) -> Bool {
      payloads.count == nodes && payloads.values.allSatisfy { $0.count >= count }
    }
  }

  private static func start(fastPath: Bool, isRecommended: Bool = false) throws -> [NodeID: Node<MemoryStorage>] {
    let peers = (1...3).map { Peer(id: $0) }
    var nodes: [NodeID: Node<MemoryStorage>] = [:]
    for peer in peers {
      // Use a huge election timeout, so that ticking in a tight loop never triggers an election.
      var config = isRecommended ? Config.recommended(id: peer.id) : Config.published(id: peer.id)
      config.electionTicks = isRecommended ? 1 << 20 : 1 << 30
      config.rules.yieldsUnderContention = false
      config.seed = peer.id.value
      config.enableFastPath = fastPath
      nodes[peer.id] = try Node.start(config: config, storage: MemoryStorage(), peers: peers)
    }
    return nodes
  }

  /// A node's `Ready` loop: persist, send, apply, advance.
  private static func run(_ id: NodeID, of nodes: [NodeID: Node<MemoryStorage>], into applied: Applied) async throws {
    guard let node = nodes[id] else { return }
    for try await ready in node.readies {
      try await node.persist(ready)
      await applied.note(stored: ready.entries)
      for message in ready.messages { try? await nodes[message.to]?.step(message) }
      for entry in ready.committedEntries {
        if let change = try entry.confChange() { try await node.applyConfChange(change) }
      }
      await applied.add(ready.committedEntries, at: id)
      await node.advance()
    }
  }

  @Test func commitReturnsTheIndexOfAMovedProposal() async throws {
    let nodes = try Self.start(fastPath: true, isRecommended: true)
    let applied = Applied()
    try await withThrowingTaskGroup(of: Void.self) { loops in
      for id in nodes.keys { loops.addTask { try await Self.run(id, of: nodes, into: applied) } }
      for node in nodes.values { while await node.basicStatus.applied < 3 { await Task.yield() } }
      try await nodes[1]?.campaign()
      for node in nodes.values { while await node.basicStatus.applied < 4 { await Task.yield() } }
      loops.addTask {
        while (try? await Task.sleep(for: .milliseconds(10))) != nil {
          for node in nodes.values { await node.tick() }
        }
      }
      for round in UInt8(0)..<200 where await !applied.hasMove { try await Self.commitAtOnce(round, at: nodes, applied) }
      for node in nodes.values { await node.stop() }
      loops.cancelAll()
    }
    #expect(await applied.hasMove)
  }

  private static func commitAtOnce(_ round: UInt8, at nodes: [NodeID: Node<MemoryStorage>], _ applied: Applied) async throws {
    try await withThrowingTaskGroup(of: Void.self) { tasks in
      for (id, node) in nodes {
        let payload = [round, UInt8(id.value)]
        tasks.addTask {
          let outcome = try await node.commit(payload)
          let index = await applied.indexes[payload] ?? 0
          #expect(outcome == .committed(index))
        }
      }
      try await tasks.waitForAll()
    }
  }

  @Test("Every proposal is applied everywhere, once, and in the same order", arguments: [false, true])
  func agreement(fastPath: Bool) async throws {
    let nodes = try Self.start(fastPath: fastPath)
    let ids = nodes.keys.sorted()
    let applied = Applied()
    try await withThrowingTaskGroup(of: Void.self) { tasks in
      for id in ids { tasks.addTask { try await Self.run(id, of: nodes, into: applied) } }
      // Some of these proposals arrive before there is a leader.
      for payload in UInt8(1)...30 {
        tasks.addTask { try await nodes[NodeID(payload % 3 + 1)]?.propose([payload]) }
      }
      for id in ids { while await nodes[id]?.basicStatus.applied ?? 0 < 3 { await Task.yield() } }
      try await nodes[2]?.campaign()
      while await !applied.isComplete(nodes: 3, payloads: 30) {
        for id in ids { await nodes[id]?.tick() }
        await Task.yield()
      }
      for id in ids { await nodes[id]?.stop() }
      try await tasks.waitForAll()
    }
    let payloads = await applied.payloads
    #expect(Set(payloads[1] ?? []) == Set((UInt8(1)...30).map { [$0] }))
    #expect(payloads[1]?.count == 30)
    for id in ids { #expect(payloads[id] == payloads[1]) }
  }
}
