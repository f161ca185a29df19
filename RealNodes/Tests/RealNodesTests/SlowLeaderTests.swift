import Raft
import RaftRecording
import Testing

@testable import RaftServer

@Suite("A leader with a slow disk", .serialized, .hangLimit) struct SlowLeaderTests {
  @Test("Reads do not wait for its syncs, and the recordings replay", arguments: [(3, false), (5, true)])
  func reads(nodeCount: Int, hasFinishedSync: Bool) async throws {
    let servers = try ServerNodes { config in
      config.raft.electionTicks = 50
      config.requestTimeoutTicks = 200
      config.forcesFastTrack = true
    }
    let members = 1...NodeID(nodeCount)
    let place = servers.directory.path
    for id in members { try await servers.start(id, members: members, recorder: FlightRecorder(directory: place)) }
    // After a write at each node, all have saved each other's identities, for which messages would otherwise wait.
    for node in await servers.nodes.values {
      try await eventually("a write") { (try? await node.propose([0])) != nil }
    }
    let id = try #require(await servers.nodes[1]?.status.softState.leader)
    let leader = try #require(await servers.nodes[id])
    let follower = try #require(await servers.nodes[NodeID(id.value % UInt64(nodeCount) + 1)])
    let gate = try #require(await servers.gates[id])
    // A follower takes the fast track only after some writes without contention.
    for _ in 1...20 { _ = try await follower.propose([0]) }
    try await eventually("the disk is idle") { await !leader.writes.isBusy }

    gate.close()
    defer { gate.open() }
    let first = Task { try? await (hasFinishedSync ? follower : leader).propose([0]) }
    try await eventually("the slow sync") { gate.blocked.value > 0 }
    let start = await leader.now
    try await eventually("an election timeout") { await leader.now > start + 55 }
    if hasFinishedSync {
      gate.admitOne()
      _ = await first.value
    }
    let last = await leader.node.storage.lastIndex()
    let second = Task { try? await follower.propose([1]) }
    try await eventually("the leader's append") { await leader.node.storage.lastIndex() > last }
    try await Task.sleep(for: .milliseconds(100))
    for node in [leader, follower] {
      await #expect(throws: Never.self) { try await node.read { _ in } }
    }

    gate.open()
    _ = await second.value
    for id in members { try await servers.stop(id) }
    let report = try MergeReport(checking: [place])
    #expect(report.agrees, "\(report.problems)")
    #expect(report.strangerCount == 0)
    try await servers.end()
  }

  @Test("Its first slow sync makes a read wait for no second one") func onset() async throws {
    let servers = try ServerNodes { config in
      config.raft.electionTicks = 100
      config.requestTimeoutTicks = 200
      config.forcesFastTrack = true
    }
    let leader = try await servers.start(1, members: 1...5)
    for id: NodeID in 2...5 { try await servers.start(id, members: 1...5) { $0.raft.electionTicks = 1000 } }
    for node in await servers.nodes.values {
      try await eventually("a write") { (try? await node.propose([0])) != nil }
    }
    let first = try #require(await servers.nodes[2])
    let second = try #require(await servers.nodes[3])
    let gate = try #require(await servers.gates[1])
    try await eventually("the disk is idle") { await !leader.writes.isBusy }

    gate.close()
    defer { gate.open() }
    let early = Task { try? await first.propose([1]) }
    try await eventually("the slow sync") { gate.blocked.value > 0 }
    let late = Task { try? await second.propose([2]) }
    try await Task.sleep(for: .milliseconds(200))
    let reads = [leader, first, second].map { node in Task { try await node.read { _ in } } }
    try await Task.sleep(for: .milliseconds(200))
    gate.admitOne()
    for read in reads { await #expect(throws: Never.self) { try await read.value } }

    gate.open()
    #expect(await [early.value, late.value] == [1, 2])
    try await servers.end()
  }

  @Test("Its lease expires while its disk hangs") func lease() async throws {
    let servers = try ServerNodes { config in
      config.raft.electionTicks = 20
      config.raft.readOnlyOption = .leaseBased
    }
    let cluster = try await servers.startCluster()
    let leader = try #require(await servers.nodes[cluster.leader])
    let gate = try #require(await servers.gates[cluster.leader])
    try await eventually("a write") { (try? await leader.propose([0])) != nil }
    gate.close()
    defer { gate.open() }
    let stuck = Task { try await leader.propose([0]) }
    try await eventually("the pause") { await leader.problem?.contains("has not finished a write") == true }
    try await eventually("a write elsewhere") { (try? await servers.nodes[cluster.follower]?.propose([1])) != nil }
    await #expect(throws: ServerError.readUnconfirmed) { try await leader.read { $0.commands } }
    stuck.cancel()
    gate.open()
    try await servers.end()
  }
}
