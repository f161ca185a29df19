import Foundation
import RaftRecording
import Testing

@Suite("Upgrading from earlier releases", .serialized, .hangLimit) struct UpgradeTests {
  private struct Expected: Decodable { var keys: [String: String] }

  private static let released = ProcessInfo.processInfo.environment["FASTRAFT_RELEASED_NODE"]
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
    "A rolling upgrade never diverges, and afterwards the old release is refused with an error that names the node",
    .enabled(if: released != nil, "FASTRAFT_RELEASED_NODE does not name the fastraft-node of f82a46a"))
  func rollingUpgrade() async throws {
    try await ServerProcesses.with { servers in
      func expectEqualStates() async throws {
        var states: Set<[UInt8]> = []
        for node in 1...3 { states.insert(Array(try await servers.retryUntilOK(node, "keys").utf8)) }
        #expect(states.count == 1)
      }
      await servers.use(["--log-bytes", "1024"])
      for node in 1...3 { try await servers.start(node, executable: Self.released) }
      for (key, value) in [("g", "\u{301}x=y"), ("caf%C3%A9", "1"), ("cafe%CC%81", "2")] {
        try await servers.retryUntilOK(1, "keys/\(key)", put: value)
      }
      let oldLog = try Data(contentsOf: servers.data(of: 3).appending(path: "log"))
      for node in 1...2 {
        try await servers.stop(node)
        // Write enough that the stopped node needs a snapshot when it restarts. The loop tests snapshot transfer in both directions: first
        // from an old leader to an upgraded node, and later from an upgraded leader to the old node.
        for number in 1...30 { try await servers.retryUntilOK(3, "keys/\(node)-\(number)", put: "value") }
        try await servers.start(node)
        try await expectEqualStates()
        for (key, value) in [("h", "\u{301}x=y"), ("cafe%CC%81", "3")] {
          let reply = try await servers.request("PUT", node, "keys/\(key)", value)
          #expect(reply.status == 409 && reply.text.contains("node 3"))
        }
        try await servers.retryUntilOK(node, "keys/gr%C3%B6%C3%9Fe", put: "na\u{EF}ve \(node)")
      }
      try await servers.retryUntilOK(1, "leader/3", put: "")
      #expect(try await servers.request("DELETE", 1, "members/2").text.contains("leader 3 runs an older release"))
      try await servers.stop(3)
      for number in 1...30 { try await servers.retryUntilOK(1, "keys/3-\(number)", put: "value") }
      try await servers.start(3, executable: Self.released)
      try await expectEqualStates()

      try await servers.stop(3)
      try await servers.start(3)
      try await servers.retryUntilOK(1, "keys/h", put: "\u{301}x=y")
      try await expectEqualStates()

      try await servers.stop(3)
      try await servers.start(3, executable: Self.released)
      #expect(try await servers.exitStatus(of: 3) != 0 && servers.log(of: 3).contains("found \"fastraft log 2, node 3\""))
      try oldLog.write(to: servers.data(of: 3).appending(path: "log"))
      for node in 3...4 { try await servers.start(node, executable: Self.released) }
      #expect(try await servers.request("PUT", 1, "members/4", servers.address(of: 4)).status == 409)
      #expect(servers.log(of: 3).contains("upgrade node 3") && servers.log(of: 1).contains("upgrade node 4"))
      #expect(try await servers.status(of: 4).voters.isEmpty)
    }
  }

  @Test(
    "Nodes go from an earlier release to this release and back, one at a time, and send each other snapshots",
    .enabled(if: previous != nil, "FASTRAFT_PREVIOUS_NODE does not name the fastraft-node of 0.3 or later"))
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
    .enabled(if: previous != nil, "FASTRAFT_PREVIOUS_NODE does not name the fastraft-node of 0.3 or later"))
  func directCommits() async throws {
    try await ServerProcesses.with { servers in
      await servers.use(["--fast", "--allow-faults"])
      for node in 1...3 { try await servers.start(node, executable: Self.previous) }
      try await servers.leader()
      let hadDirectCommits = try await servers.status(of: 1).directCommits != nil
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
        // A direct commit needs a proposer and a leader that both have them.
        let count = try #require(try await servers.status(of: upgraded).directCommits)
        #expect((count > 0) == (hadDirectCommits || upgraded > 1))
      }
      for node in 1...3 { await servers.kill(node) }
      let report = try MergeReport(checking: [servers.directory.path])
      #expect(report.agrees && report.matchedCount > 500, "\(report.lines)")
    }
  }

  @Test(
    "A removal does not wait for nodes of an earlier release to confirm it",
    .enabled(if: previous != nil, "FASTRAFT_PREVIOUS_NODE does not name the fastraft-node of 0.3 or later"))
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

  @Test("The state machine upgrades once every member speaks protocol 2") func versionGate() async throws {
    let servers = try ServerNodes { ($0.stateMachineVersion, $0.requestTimeoutTicks) = (3, 1000) }
    let first = try await servers.start(1)
    try await servers.start(2)
    try await servers.start(3, isLegacy: true)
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
