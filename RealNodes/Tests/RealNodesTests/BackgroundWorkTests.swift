import Foundation
import Raft
import Testing

@testable import RaftServer

@Suite("Slow disks and large states", .serialized, .hangLimit) struct BackgroundWorkTests {
  private func command(_ number: Int, size: Int) -> [UInt8] { Array("\(number) ".utf8) + [UInt8](repeating: 0x61, count: size) }

  private func snapshotFiles(of node: NodeID, _ servers: ServerNodes) throws -> [String] {
    try FileManager.default.contentsOfDirectory(atPath: servers.directory.appending(path: "\(node)").path).filter { $0.contains(".frsnap") }
  }

  @Test("A leader sends heartbeats during a sync, and commits nothing until the sync ends") func slowSync() async throws {
    let servers = try ServerNodes { ($0.tick, $0.requestTimeoutTicks, $0.raft.electionTicks) = (.milliseconds(50), 1000, 20) }
    let (leader, follower) = try await servers.startCluster()
    let (node, gate) = (try #require(await servers.nodes[leader]), try #require(await servers.gates[leader]))
    let before = await node.status.hardState
    gate.close()
    let write = Task { try await node.propose([1]) }
    try await eventually("the sync") { gate.blocked.value > 0 }
    // Each read needs a round of heartbeats, so these reads show that the leader still sends heartbeats during the sync.
    for _ in 1...50 { #expect(try await servers.nodes[follower]?.read { $0.commands } == []) }
    #expect(await node.status.hardState == before)
    gate.open()
    #expect(try await write.value == 1)
    try await servers.end()
  }

  @Test("A leader whose disk hangs is replaced") func hangingDisk() async throws {
    let servers = try ServerNodes { ($0.tick, $0.requestTimeoutTicks) = (.milliseconds(20), 1000) }
    let (leader, follower) = try await servers.startCluster()
    let (node, gate) = (try #require(await servers.nodes[leader]), try #require(await servers.gates[leader]))
    gate.close()
    let write = Task { try await node.propose([1]) }
    try await eventually("the pause") { await node.problem?.contains("has not finished a write") == true }
    try await eventually("a write elsewhere") { (try? await servers.nodes[follower]?.propose([2])) != nil }
    write.cancel()
    gate.open()
    try await eventually("recovery") { await node.readLocally { $0.commands.contains("\u{2}") } }
    try await servers.end()
  }

  @Test("A slow sync is logged, both while it hangs and when it ends") func slowSyncIsLogged() async throws {
    let (servers, lines) = (try ServerNodes { $0.requestTimeoutTicks = 3000 }, LogLines())
    let node = try await servers.start(1, members: 1...1, lines: lines)
    _ = try await node.propose([1])
    await servers.gates[1]?.close()
    let write = Task { try await node.propose([2]) }
    try await eventually("the first message") { lines.contains("the disk has not finished a write") }
    await servers.gates[1]?.open()
    #expect(try await write.value == 2)
    #expect(lines.contains("the disk is slow: a synced write took"))
    try await servers.end()
  }

  @Test("Readers that stall on a backup do not stop writes", .enabled(if: Shell.has("curl"), "there is no curl"))
  func stalledReaders() async throws {
    try await ServerProcesses.with(founderCount: 1) { servers in
      await servers.use(["--record", "nothing"])
      try await servers.start(1)
      // The backup must be larger than the socket's buffers.
      for key in 1...8 { try await servers.retryUntilOK(1, "keys/\(key)", put: String(repeating: "v", count: 1_000_000)) }
      let readers = try (1...270).map { _ in try #require(HostilePeer(port: servers.port + 101, timeoutSeconds: 60)) }
      for reader in readers { reader.send(Array("GET /backup HTTP/1.1\r\nHost: localhost\r\n\r\n".utf8)) }
      let answers = await onThread { readers.map { String(decoding: $0.read { $0.count >= 12 }.bytes.prefix(12), as: UTF8.self) } }
      try #require(Set(answers) == ["HTTP/1.1 200", "HTTP/1.1 503"])
      #expect(try await servers.request("PUT", 1, "keys/key", "value").status == 200)
      for reader in readers { reader.hangUp() }
      try await eventually("room for another reader") {
        try await Shell.run(["curl", "-sf", "--noproxy", "*", "-o", "/dev/null", "\(servers.address(of: 101))/backup"]).status == 0
      }
    }
  }

  @Test("Writes continue while a snapshot is taken, and do not leak into the snapshot") func slowSnapshot() async throws {
    let servers = try ServerNodes { ($0.snapshotThresholdBytes, $0.trailingEntries, $0.requestTimeoutTicks) = (2000, 0, 1000) }
    var node = try await servers.start(1, members: 1...1)
    let gate = await node.readLocally { $0.gate }
    gate.close()
    for number in 1...60 { _ = try await node.propose(command(number, size: 100)) }
    #expect(gate.blocked.value == 1)
    gate.open()
    try await eventually("the snapshot") { try snapshotFiles(of: 1, servers).contains { $0.hasSuffix(".frsnap") } }
    try await servers.stop(1)
    node = try await servers.start(1, members: 1...1)
    #expect(try await node.read { $0.commands.map { Array($0.utf8) } } == (1...60).map { command($0, size: 100) })
    try await servers.end()
  }

  @Test("A copy of the directory made while the log is split has every acknowledged write") func splitLog() async throws {
    let servers = try ServerNodes { ($0.snapshotThresholdBytes, $0.trailingEntries, $0.requestTimeoutTicks) = (2000, 0, 1000) }
    let node = try await servers.start(1, members: 1...1)
    let (data, copy) = (servers.directory.appending(path: "1"), servers.directory.appending(path: "copy"))
    let gate = await node.readLocally { $0.gate }
    var count = 0
    func write() async throws {
      count += 1
      _ = try await node.propose(command(count, size: 100))
    }
    while try !snapshotFiles(of: 1, servers).contains(where: { $0.hasSuffix(".frsnap") }) { try await write() }
    gate.close()
    while gate.blocked.value == 0 { try await write() }
    for _ in 1...10 { try await write() }
    try FileManager.default.copyItem(at: data, to: copy)
    #expect(FileManager.default.fileExists(atPath: copy.appending(path: "log.previous").path))
    gate.open()
    try await servers.stop(1)
    try FileManager.default.removeItem(at: data)
    try FileManager.default.moveItem(at: copy, to: data)
    let restarted = try await servers.start(1, members: 1...1)
    #expect(try await restarted.read { $0.commands.map { Array($0.utf8) } } == (1...count).map { command($0, size: 100) })
    try await servers.end()
  }

  @Test("The leader's own clients are served while followers keep its disk busy") func fairness() async throws {
    let servers = try ServerNodes {
      ($0.tick, $0.requestTimeoutTicks, $0.raft.electionTicks) = (.milliseconds(50), 1000, 100)
      // A proposal that asks for a direct commit would wait for the end of the leader's sync.
      $0.allowsDirectCommits = false
    }
    let (leader, follower) = try await servers.startCluster()
    let (node, gate) = (try #require(await servers.nodes[leader]), try #require(await servers.gates[leader]))
    let other = try #require(await servers.nodes[follower])
    let start = await node.node.storage.lastIndex()
    gate.close()
    var writes = [Task { try await node.propose([1]) }]
    try await eventually("the first sync") { gate.blocked.value == 1 }
    writes += [Task { try await node.propose([2]) }, Task { try await other.propose([3]) }]
    try await eventually("both proposals") { await node.node.storage.lastIndex() == start + 2 ? await node.proposals.hasQueued : false }
    gate.admitOne()
    try await eventually("the second sync") { gate.blocked.value == 2 }
    #expect(await node.node.storage.lastIndex() == start + 3)
    gate.open()
    for write in writes { _ = try await write.value }
    try await servers.end()
  }

  @Test("A snapshot that exceeds the frame limit reaches a joining node, despite lost chunks", arguments: [true, false])
  func chunks(hasSnapshotDirectory: Bool) async throws {
    let servers = try ServerNodes {
      ($0.snapshotThresholdBytes, $0.requestTimeoutTicks, $0.raft.sizePerMessageMax) = (200_000, 3000, 200_000)
    }
    let first = try await servers.start(1, members: 1...1)
    let count = 3 * ServerNodes.frameByteCountMax / 100_000
    for number in 1...count { _ = try await first.propose(command(number, size: 100_000)) }
    try await eventually("a snapshot") { try !snapshotFiles(of: 1, servers).isEmpty }
    await servers.links[1]?.change(linkTo: 2, .block(.readIndexResponse, true))
    try await servers.start(2, members: nil, hasSnapshotDirectory: hasSnapshotDirectory)
    let change = Task { try? await first.changeMembership([.add(2, at: servers.address(of: 2))]) }
    if hasSnapshotDirectory { try await eventually("the download") { try !snapshotFiles(of: 2, servers).isEmpty } }
    await servers.links[1]?.change(linkTo: 2, .block(.readIndexResponse, false))
    let states = try await servers.states(count: count)
    #expect(states[0].count == count && states[0] == states[1])
    await change.value
    try await eventually("the removal of old files") { try snapshotFiles(of: 1, servers).count == 1 }
    try await servers.stop(2)
    let second = try await servers.start(2, members: nil, hasSnapshotDirectory: hasSnapshotDirectory)
    #expect(await second.readLocally { $0.commands.count } == count)
    try await servers.end()
  }

  @Test("Nodes without credentials fetch snapshot files too") func unverifiedJoiner() async throws {
    let servers = try ServerNodes { ($0.snapshotThresholdBytes, $0.requestTimeoutTicks) = (2000, 3000) }
    let first = try await servers.start(1, members: 1...1, hasVerifier: false)
    try await first.changeMembership([.addLearner(3, at: servers.address(of: 3))])
    for number in 1...40 { _ = try await first.propose(command(number, size: 100)) }
    try await eventually("a snapshot") { try !snapshotFiles(of: 1, servers).isEmpty }
    try await servers.start(3, members: nil, hasVerifier: false)
    let states = try await servers.states(count: 40)
    #expect(try states[0].count == 40 && states[0] == states[1] && !snapshotFiles(of: 3, servers).isEmpty)
    try await servers.end()
  }

  @Test("Large listings and backups are streamed whole, and restore a cluster", .enabled(if: Shell.has("curl"), "there is no curl"))
  func streams() async throws {
    try await ServerProcesses.with(founderCount: 1) { servers in
      try await servers.start(1)
      let pairs = Dictionary(uniqueKeysWithValues: (1...3).map { ("k\($0)", String(repeating: "\($0)\"", count: 200_000)) })
      for (key, value) in pairs { try await servers.retryUntilOK(1, "keys/\(key)", put: value) }
      let (listing, backup) = (servers.directory.appending(path: "keys"), servers.directory.appending(path: "backup"))
      let host = servers.address(of: 101)
      // Both requests use the same connection.
      let fetched = try await Shell.run([
        "curl", "-sf", "--noproxy", "*", "-o", listing.path, "\(host)/keys", "-o", backup.path, "\(host)/backup",
      ])
      #expect(try fetched.status == 0 && JSONDecoder().decode([String: String].self, from: Data(contentsOf: listing)) == pairs)
      await servers.kill(1)
      try FileManager.default.removeItem(at: servers.data(of: 1))
      await servers.use(["--restore", backup.path])
      try await servers.start(1)
      #expect(try await servers.exitStatus(of: 1) == 0)
      await servers.use([])
      try await servers.start(1)
      #expect(try await servers.retryUntilOK(1, "keys/k2") == pairs["k2"])
    }
  }
}
