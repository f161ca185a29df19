import Foundation
import RaftRecording
import RaftServer
import Testing

@Suite("Upgrading from earlier releases", .serialized, .hangLimit) struct UpgradeTests {
  private struct Expected: Decodable { var keys: [String: String] }

  private static let previous = ProcessInfo.processInfo.environment["FASTRAFT_PREVIOUS_NODE"]

  @Test("The old release's data directories open, and every key is served") func storedCluster() async throws {
    try await ServerProcesses.with(port: PortBlock.compatibilityClusterPort) { servers in
      let archive = URL(filePath: #filePath).deletingLastPathComponent().appending(
        path: "../../../Tests/Compatibility/f82a46a/cluster.tar.gz")
      try await Shell.run(["tar", "xzf", archive.standardized.path, "-C", servers.directory.path])
      for node in 1...4 {
        try FileManager.default.moveItem(at: servers.directory.appending(path: "fastraft-data/\(node)"), to: servers.data(of: node))
      }
      let expected = try JSONDecoder().decode(Expected.self, from: Data(contentsOf: servers.directory.appending(path: "expected.json")))
        .keys
      await servers.use(["--log-bytes", "1024"])
      for _ in 1...2 {
        try await servers.start(1...4)
        for node in 1...4 {
          #expect(
            try JSONDecoder().decode([String: String].self, from: Data(try await servers.retryUntilOK(node, "keys").utf8)) == expected)
          try await eventually("the upgrade") { try await servers.status(of: node).storeVersion == 1 }
        }
        for node in 1...4 { await servers.kill(node) }
      }
    }
  }

  @Test(
    "A node refuses a peer of 0.12 or earlier, whoever calls, and says how to upgrade",
    // The credentials of 0.12, of 0.9 and of 0.3. Release 0.2 has none.
    arguments: ["1:1:1:1:0:0:0:0:0:0:6:2:0:0:0", "1:1:1:1:0:0:0:0:0:0:5:2:0", "1:1:1:1:0:0:0:0:0:0:1", nil])
  func unsupportedPeer(credentials: String?) async throws {
    let advice = "upgrade every node to 0.13 first, or stop the whole cluster and restart it with this release"
    let servers = try ServerNodes()
    let node = try await servers.start(1, members: 1...2)
    let old = try TCPTransport(node: 2, address: servers.address(of: 2), logger: LogLines().logger)
    if let credentials { old.setVerifier(FixedVerifier(credentials: credentials)) }
    try await old.start { _ in }
    try await eventually("the node's own call is refused") { await node.problem?.contains(advice) == true }
    await old.stop()

    let caller = try #require(HostilePeer(port: NetworkAddress(servers.address(of: 1)).port))
    defer { caller.hangUp() }
    let names = "fastraft 2 1 \(servers.address(of: 2))"
    caller.sendFrame(Array((credentials.map { "fastraft 2 \(names) \($0)" } ?? "fastraft 1 \(names)").utf8))
    let reason = try #require(caller.closingReason())
    #expect(reason.hasPrefix("node 2 ") && reason.hasSuffix(advice))
    try await servers.end()
  }

  @Test(
    "Nodes go from the last release to this one and back, one at a time, and send each other snapshots",
    .enabled(if: previous != nil, "FASTRAFT_PREVIOUS_NODE does not name the fastraft-node of the last release"))
  func thereAndBack() async throws {
    try await ServerProcesses.with { servers in
      await servers.use(["--log-bytes", "1024", "--fast"])
      for node in 1...3 { try await servers.start(node, executable: Self.previous) }
      try await servers.retryUntilOK(1, "keys/large", put: String(repeating: "v", count: 600_000))
      for executable in [nil, Self.previous] {
        for node in 1...3 {
          let known = servers.log(of: node).count
          try await servers.stop(node)
          try await writeUntilCompacted(without: node, servers)
          try await servers.start(node, executable: executable)
          try await servers.retryUntilOK(node, "keys/last", put: "\(node)")
          #expect(servers.log(of: node).dropFirst(known).contains("fetching a snapshot"))
          var states: Set<String> = []
          for node in 1...3 {
            states.insert(try await servers.retryUntilOK(node, "keys") + (servers.request("GET", node, "keys/last").headers["etag"] ?? ""))
          }
          #expect(states.count == 1)
          // The next node to restart is of the other release, and gets its snapshot from this one.
          try await servers.retryUntilOK(node, "leader/\(node)", put: "")
        }
      }
    }
  }

  /// Writes until both running nodes have compacted an entry that the stopped node lacks. Snapshots are saved in the background, so no
  /// number of writes ensures that.
  private func writeUntilCompacted(without stopped: Int, _ servers: ServerProcesses) async throws {
    let running = (1...3).filter { $0 != stopped }
    let value = String(repeating: "\(stopped)", count: 300_000)
    for number in 1...8 { try await servers.retryUntilOK(running[0], "keys/\(number)", put: value) }
    let missed = try #require(try await servers.status(of: running[0]).appliedIndex)
    try await eventually("the running nodes compact index \(missed)") {
      try await servers.retryUntilOK(running[0], "keys/1", put: value)
      return running.allSatisfy { node in
        let line = servers.log(of: node).split(separator: "\n").last { $0.contains("saved a snapshot") }
        let index = line?.firstMatch(of: #/raft\.index=(\d+)/#).flatMap { Int($0.1) }
        return index ?? 0 >= missed
      }
    }
  }

  @Test(
    "Upgraded nodes commit directly beside older ones, every node reads their writes, and the recordings agree",
    .enabled(if: previous != nil, "FASTRAFT_PREVIOUS_NODE does not name the fastraft-node of the last release"))
  func directCommits() async throws {
    try await ServerProcesses.with { servers in
      await servers.use(["--fast", "--allow-faults"])
      for node in 1...3 { try await servers.start(node, executable: Self.previous) }
      try await servers.leader()
      for upgraded in 1...3 {
        try await servers.stop(upgraded)
        try await servers.start(upgraded)
        try await servers.leader()
        for node in 1...3 { try await servers.inject("latency \(node)>\(node % 3 + 1) \(node)>\((node + 1) % 3 + 1) 10", at: node) }
        for leader in 1...3 {
          try await servers.retryUntilOK(leader, "leader/\(leader)", put: "")
          for number in 0..<12 {
            let writer = number / 4 + 1
            let path = "keys/\(upgraded)-\(leader)-\(number)"
            try await servers.retryUntilOK(writer, path, put: "value")
            #expect(await servers.ask((writer + number % 2) % 3 + 1, path) == "value")
          }
        }
        let count = try #require(try await servers.status(of: upgraded).directCommits)
        #expect(count > 0)
      }
      for node in 1...3 { await servers.kill(node) }
      let report = try MergeReport(checking: [servers.directory.path])
      #expect(report.agrees && report.matchedCount > 500, "\(report.lines)")
    }
  }

  @Test(
    "Nodes of the last release confirm a removal",
    .enabled(if: previous != nil, "FASTRAFT_PREVIOUS_NODE does not name the fastraft-node of the last release"))
  func removal() async throws {
    try await ServerProcesses.with { servers in
      try await servers.start(1)
      for node in 2...3 { try await servers.start(node, executable: Self.previous) }
      try await servers.leader()
      try await servers.retryUntilOK(1, "leader/2", put: "")
      #expect(try await servers.request("DELETE", 1, "members/3").status == 200)
      try await servers.retryUntilOK(1, "keys/key", put: "value")
    }
  }

  @Test("The state machine upgrades once every member supports the version") func versionGate() async throws {
    let servers = try ServerNodes { ($0.stateMachineVersion, $0.requestTimeoutTicks) = (3, 1000) }
    let first = try await servers.start(1)
    try await servers.start(2)
    try await servers.start(3) { $0.stateMachineVersion = 0 }
    _ = try await first.propose(Array("a".utf8))
    #expect(try await servers.states(count: 1) == [["a"], ["a"], ["a"]])
    #expect(await first.memberVersions[3] == 0)
    try await servers.stop(3)
    try await servers.start(3)
    #expect(try await servers.states(count: 2) == Array(repeating: ["a", "upgrade 3"], count: 3))
    try await servers.stop(3)
    await #expect { try await servers.start(3) { $0.stateMachineVersion = 2 } } throws: { "\($0)".contains("cannot go back to 2") }
    try await servers.end()
  }
}
