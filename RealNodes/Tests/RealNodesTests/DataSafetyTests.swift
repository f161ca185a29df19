import Foundation
import Testing

@Suite("Acknowledged data", .serialized, .hangLimit) struct DataSafetyTests {
  private let files = FileManager.default

  private func expectDataLossExit(of node: Int, _ servers: ServerProcesses) async throws {
    #expect(try await servers.exitStatus(of: node) == 65)
    #expect(servers.log(of: node).contains("Error: node \(node) has lost acknowledged state"))
  }

  @Test("Keys and values are stored as bytes, through snapshots and restarts") func awkwardText() async throws {
    try await ServerProcesses.with(founderCount: 1) { servers in
      await servers.use(["--log-bytes", "1024"])
      try await servers.start(1)
      let pairs = [
        ("g", "\u{301}x=y"), ("s", "\u{1F3FD}"), ("t", "\u{E33}"), ("caf%C3%A9", "1"), ("cafe%CC%81", "2"), ("%D8%80", "3"),
        ("%CC%81", "4"),
      ]
      for (key, value) in pairs { try await servers.retryUntilOK(1, "keys/\(key)", put: value) }
      try await eventually("a snapshot") {
        try await servers.retryUntilOK(1, "keys/filler", put: "x")
        return servers.log(of: 1).contains("saved a snapshot")
      }
      await servers.kill(1)
      try await servers.start(1)
      try await servers.leader(of: 1...1)
      for (key, value) in pairs { #expect(try await servers.request("GET", 1, "keys/\(key)").body == Array("\(value)\n".utf8)) }
    }
  }

  @Test("A damaged snapshot stops the node, and a torn tail is logged") func damagedLog() async throws {
    try await ServerProcesses.with(founderCount: 1) { servers in
      await servers.use(["--log-bytes", "1024"])
      try await servers.start(1)
      try await servers.retryUntilOK(1, "keys/big", put: String(repeating: "v", count: 5000))
      try await eventually("a snapshot") { servers.log(of: 1).contains("saved a snapshot") }
      await servers.kill(1)
      let url = servers.data(of: 1).appending(path: "log")
      let intact = try Data(contentsOf: url)
      var damaged = intact
      damaged[60] ^= 1
      try damaged.write(to: url)
      try await servers.start(1)
      #expect(try await servers.exitStatus(of: 1) == 65)
      #expect(try Data(contentsOf: url) == damaged)
      try (intact + [9, 0, 0, 0, 0, 0, 0]).write(to: url)
      try await servers.start(1)
      #expect(try await servers.retryUntilOK(1, "keys/big").count == 5000)
      #expect(servers.log(of: 1).contains("truncated 7 bytes"))
    }
  }

  @Test("A snapshot file that is damaged or missing stops the node") func damagedSnapshotFile() async throws {
    try await ServerProcesses.with(founderCount: 1) { servers in
      await servers.use(["--log-bytes", "1024"])
      try await servers.start(1)
      try await servers.retryUntilOK(1, "keys/big", put: String(repeating: "v", count: 5000))
      try await eventually("a snapshot") { servers.log(of: 1).contains("saved a snapshot") }
      try await servers.stop(1)
      let saved = try files.contentsOfDirectory(at: servers.data(of: 1), includingPropertiesForKeys: nil).filter {
        $0.pathExtension == "frsnap"
      }
      let intact = try saved.map { try Data(contentsOf: $0) }
      for (url, data) in zip(saved, intact) { try (data.dropLast() + [~data[data.count - 1]]).write(to: url) }
      try await servers.start(1)
      #expect(try await servers.exitStatus(of: 1) == 65 && servers.log(of: 1).contains("the snapshot's checksum is wrong"))
      for url in saved { try files.removeItem(at: url) }
      try await servers.start(1)
      #expect(try await servers.exitStatus(of: 1) == 65 && servers.log(of: 1).contains("the snapshot is missing"))
      for (url, data) in zip(saved, intact) { try data.write(to: url) }
      try await servers.start(1)
      #expect(try await servers.retryUntilOK(1, "keys/big").count == 5000)
    }
  }

  @Test("A node that lost its directory cannot form a quorum with a lagging one") func lostDirectory() async throws {
    try await ServerProcesses.with { servers in
      try await servers.start(1...3)
      let leader = try await servers.leader()
      let (emptied, lagging) = (leader % 3 + 1, (leader + 1) % 3 + 1)
      try await eventually("the followers meet") { servers.hasConnected(lagging, to: emptied) }
      try await servers.stop(lagging)
      for number in 1...20 { try await servers.retryUntilOK(leader, "keys/\(number)", put: "value") }
      let state = try await servers.retryUntilOK(leader, "keys")
      await servers.kill(emptied)
      await servers.kill(leader)
      try files.removeItem(at: servers.data(of: emptied))
      for node in [emptied, lagging] { try await servers.start(node) }
      try await expectDataLossExit(of: emptied, servers)
      try await servers.start(leader)
      for node in [leader, lagging] { #expect(try await servers.retryUntilOK(node, "keys") == state) }
    }
  }

  @Test("A node that starts from an old copy of its log exits, and exits again if restarted without peers", arguments: [false, true])
  func oldDirectory(restartsAfterCopy: Bool) async throws {
    try await ServerProcesses.with { servers in
      try await servers.start(1...3)
      let leader = try await servers.leader()
      let (node, other) = (leader % 3 + 1, (leader + 1) % 3 + 1)
      let url = servers.data(of: node).appending(path: "log")
      let copy = try Data(contentsOf: url)
      if restartsAfterCopy {
        await servers.kill(node)
        try await servers.start(node)
        try await servers.leader()
      }
      // Kill the other follower, so that the write cannot commit without this node's acknowledgement.
      await servers.kill(other)
      try await servers.retryUntilOK(leader, "keys/key", put: "value")
      try await servers.stop(leader)
      await servers.kill(node)
      try copy.write(to: url)
      for node in [leader, node] { try await servers.start(node) }
      try await expectDataLossExit(of: node, servers)
      await servers.kill(leader)
      try await servers.start(node)
      #expect(try await servers.exitStatus(of: node) == 65)
    }
  }

  @Test("A node left over from an earlier cluster at the same addresses cannot stop the new cluster") func staleNode() async throws {
    try await ServerProcesses.with { servers in
      try await servers.start(1...3)
      try await servers.leader()
      try await eventually("all meet") { [1, 2].allSatisfy { servers.hasConnected(3, to: $0) } }
      for node in 1...3 { await servers.kill(node) }
      let stale = try Data(contentsOf: servers.data(of: 3).appending(path: "log"))
      for node in 1...3 {
        try files.removeItem(at: servers.data(of: node))
        try files.removeItem(at: servers.directory.appending(path: "\(node).txt"))
      }
      try await servers.start(1...3)
      try await eventually("all meet") { [1, 2].allSatisfy { servers.hasConnected($0, to: 3) } }
      // Until its first election, a cluster needs all its founders.
      for node in 1...2 { try await servers.retryUntilOK(node, "keys/first", put: "value") }
      await servers.kill(3)
      try stale.write(to: servers.data(of: 3).appending(path: "log"))
      try await servers.start(3)
      try await eventually("refusal") { [1, 2].allSatisfy { servers.log(of: $0).contains("node 3 has a different data directory") } }
      for node in 1...2 { try await servers.retryUntilOK(node, "keys/key", put: "value") }
    }
  }
}
