import Foundation
import Testing

@Suite("Restoring a backup", .serialized, .hangLimit) struct RestoreTests {
  private struct Expected: Decodable {
    var keys: [String: String]
    private var etags: [String: String]

    /// Since release 0.12, a write is answered with the tag of the exact bytes, and the tests read values as text.
    var textTags: [String: String] { etags.mapValues { $0.replacing("-bytes", with: "") } }
  }

  private let files = FileManager.default

  /// Unpacks the data that a release wrote, by default 0.3, and returns the path of its backup.
  private func releasedBackup(_ servers: ServerProcesses, commit: String = "cd5349e2") async throws -> String {
    let archive = URL(filePath: #filePath).deletingLastPathComponent().appending(path: "../../../Tests/Compatibility/\(commit)/data.tar.gz")
    try await Shell.run(["tar", "xzf", archive.standardized.path, "-C", servers.directory.path])
    return servers.directory.appending(path: "backup").path
  }

  private func restore(_ backup: String, _ node: Int, of count: Int, _ servers: ServerProcesses) async throws -> Int32 {
    let directory = servers.data(of: node).path
    return try await servers.run(["--id", "\(node)", "--members", servers.members(1...count), "--data", directory, "--restore", backup])
      .status
  }

  @Test("A restore that fails or is killed does not start as an empty cluster, and can be repeated") func unfinished() async throws {
    try await ServerProcesses.with(founderCount: 1) { servers in
      let (backup, damaged, pipe) = (try await releasedBackup(servers), servers.data(of: 8), servers.data(of: 9).path)
      func expectRefusedStart() async throws {
        try await servers.start(1)
        #expect(try await servers.exitStatus(of: 1) == 65 && servers.log(of: 1).contains("a restore has not finished"))
      }
      try Data(contentsOf: URL(filePath: backup)).dropLast().write(to: damaged)
      #expect(try await restore(damaged.path, 1, of: 1, servers) == 65)
      try await expectRefusedStart()
      try files.removeItem(at: servers.data(of: 1))

      // Nothing writes to the pipe, so the restore waits until it is killed.
      mkfifo(pipe, 0o600)
      await servers.use(["--restore", pipe])
      try await servers.start(1)
      try await eventually("the restore begins") { (try? files.contentsOfDirectory(atPath: servers.data(of: 1).path))?.isEmpty == false }
      await servers.kill(1)
      await servers.use([])
      try await expectRefusedStart()

      #expect(try await restore(backup, 1, of: 1, servers) == 0)
      try await servers.start(1)
      #expect(try await servers.retryUntilOK(1, "keys").count > 100)
    }
  }

  @Test("A node that was restored from another backup is told so") func wrongBackup() async throws {
    try await ServerProcesses.with(founderCount: 2) { servers in
      for (node, commit) in [(1, "cd5349e2"), (2, "38823c13")] {
        let backup = try await releasedBackup(servers, commit: commit)
        try #require(try await restore(backup, node, of: 2, servers) == 0)
      }
      try await servers.start(1...2)
      try await eventually("the reason") { try await servers.status(of: 2).problem?.contains("not restored from one backup") == true }
    }
  }

  @Test("Two restores of one backup are different clusters, and issue different ETags") func twice() async throws {
    try await ServerProcesses.with { servers in
      let backup = try await releasedBackup(servers)
      func write(_ value: String, _ headers: String...) async throws -> RawHTTP.Reply {
        try await servers.leader(of: 1...2)
        return try await servers.request("PUT", 1, "keys/new", value, headers: headers)
      }
      for node in 1...3 { try #require(try await restore(backup, node, of: 3, servers) == 0) }
      try await servers.start(1...3)
      let stale = try #require(try await write("first").headers["etag"])
      #expect(try await servers.retryUntilOK(3, "keys/new") == "first")

      for node in 1...2 {
        await servers.kill(node)
        try files.removeItem(at: servers.data(of: node))
        try #require(try await restore(backup, node, of: 3, servers) == 0)
      }
      try await servers.start(1)
      try await eventually("the refusal") { try await servers.status(of: 1).problem?.contains("different restores") == true }
      try await servers.start(2)
      try await eventually("the wait") { try await servers.status(of: 1).problem?.hasSuffix("waits for node 3") == true }

      await servers.kill(3)
      try files.moveItem(at: servers.data(of: 3), to: servers.data(of: 13))
      try #require(try await restore(backup, 3, of: 3, servers) == 0)
      try await servers.start(3)
      let fresh = try #require(try await write("second").headers["etag"])
      #expect(try await write("third", "If-Match: \(stale)").status == 412)
      #expect(try await servers.retryUntilOK(3, "keys/new") == "second")
      await servers.kill(1)
      try await servers.start(1)
      #expect(try await write("third", "If-Match: \(fresh)").status == 200)

      await servers.kill(3)
      try files.removeItem(at: servers.data(of: 3))
      try files.moveItem(at: servers.data(of: 13), to: servers.data(of: 3))
      try await servers.start(3)
      try await eventually("the other refusal") { servers.log(of: 3).contains("restored from the same backup") }
    }
  }

  @Test(
    "The directories and the backup of each release serve every key with its ETag",
    arguments: [
      ("cd5349e2", PortBlock.compatibilityClusterPort), ("0fb69db9", PortBlock.secondCompatibilityClusterPort),
      ("a8df16e9", PortBlock.thirdCompatibilityClusterPort), ("a613b046", PortBlock.fourthCompatibilityClusterPort),
      ("849b64a3", PortBlock.fifthCompatibilityClusterPort), ("58aa11c8", PortBlock.sixthCompatibilityClusterPort),
      ("38823c13", PortBlock.seventhCompatibilityClusterPort),
      ("0d19ddc9", PortBlock.eighthCompatibilityClusterPort), ("c9aaa4f1", PortBlock.ninthCompatibilityClusterPort),
      ("52a4ef73", PortBlock.tenthCompatibilityClusterPort), ("322085bb", PortBlock.eleventhCompatibilityClusterPort),
    ])
  func released(commit: String, port: Int) async throws {
    try await ServerProcesses.with(port: port) { servers in
      let backup = try await releasedBackup(servers, commit: commit)
      let expected = try JSONDecoder().decode(Expected.self, from: Data(contentsOf: servers.directory.appending(path: "expected.json")))
      func expectKeys(at node: Int, etags: [String: String]) async throws {
        let found = try JSONDecoder().decode([String: String].self, from: Data(try await servers.retryUntilOK(node, "keys").utf8))
        // Two keys are spellings of "café", which a dictionary of strings cannot tell apart.
        #expect(found.filter { $0.key != "café" } == expected.keys.filter { $0.key != "café" })
        #expect(try await servers.retryUntilOK(node, "keys/caf%C3%A9") == "composed")
        for (key, etag) in etags where key != "café" {
          let path = try #require(key.addingPercentEncoding(withAllowedCharacters: .alphanumerics))
          #expect(try await servers.request("GET", node, "keys/\(path)").headers["etag"] == etag)
        }
      }
      for node in 1...4 { try files.moveItem(at: servers.directory.appending(path: "fastraft-data/\(node)"), to: servers.data(of: node)) }
      try await servers.start(1...4)
      try await servers.leader(of: 1...4)
      try await expectKeys(at: 4, etags: expected.textTags)
      for node in 1...4 { await servers.kill(node) }
      for node in 1...3 {
        try files.removeItem(at: servers.data(of: node))
        try #require(try await restore(backup, node, of: 3, servers) == 0)
      }
      try await servers.start(1...3)
      var etagsInBackup = expected.textTags
      // From 0.5 on, the backup was taken before the last write, which repeats the key's value.
      if !["cd5349e2", "0fb69db9"].contains(commit) { etagsInBackup["direct"] = commit == "a8df16e9" ? "\"67\"" : "\"69\"" }
      try await expectKeys(at: 1, etags: etagsInBackup)
    }
  }

  /// Node 5 knows that it was removed. Node 6 removed itself as the leader, and was killed at the answer.
  @Test(
    "In released data, a direct commit that the leader never learned of survives, and removed nodes disturb nobody",
    arguments: [
      ("a8df16e9", PortBlock.thirdCompatibilityClusterPort, 5...5), ("a613b046", PortBlock.fourthCompatibilityClusterPort, 5...6),
      ("849b64a3", PortBlock.fifthCompatibilityClusterPort, 5...6), ("58aa11c8", PortBlock.sixthCompatibilityClusterPort, 5...6),
      ("38823c13", PortBlock.seventhCompatibilityClusterPort, 5...6),
      ("0d19ddc9", PortBlock.eighthCompatibilityClusterPort, 5...6), ("c9aaa4f1", PortBlock.ninthCompatibilityClusterPort, 5...6),
      ("52a4ef73", PortBlock.tenthCompatibilityClusterPort, 5...6), ("322085bb", PortBlock.eleventhCompatibilityClusterPort, 5...6),
    ])
  func directCommitAndRemovedNodes(commit: String, port: Int, removed: ClosedRange<Int>) async throws {
    try await ServerProcesses.with(founderCount: 4, port: port) { servers in
      _ = try await releasedBackup(servers, commit: commit)
      let expected = try JSONDecoder().decode(Expected.self, from: Data(contentsOf: servers.directory.appending(path: "expected.json")))
      let etag = try #require(expected.textTags["direct"])
      for node in 1...removed.upperBound {
        try files.moveItem(at: servers.directory.appending(path: "fastraft-data/\(node)"), to: servers.data(of: node))
      }
      try await servers.start(1...4)
      try await servers.leader(of: 1...4)
      for node in 1...4 { #expect(try await servers.request("GET", node, "keys/direct").headers["etag"] == etag) }

      let voters = try await servers.status(of: 1).voters
      try await servers.start(removed)
      for node in removed {
        try await eventually("node \(node) knows of its removal") {
          try await servers.status(of: node).problem?.contains("not a member") == true
        }
        #expect(try await servers.request("PUT", node, "keys/direct", "from a removed node").headers["raft-outcome"] == "not-applied")
      }
      // This is longer than two election timeouts.
      try await Task.sleep(for: .milliseconds(2500))
      for node in removed { #expect(!servers.log(of: node).contains("starting a new election")) }
      for node in 1...4 {
        try await servers.retryUntilOK(node, "health")
        #expect(try await servers.status(of: node).voters == voters)
        #expect(try await servers.request("GET", node, "keys/direct").headers["etag"] == etag)
        try await servers.retryUntilOK(node, "keys/after", put: "\(node)")
      }
    }
  }

  @Test(
    "In released data, the survivor of a pair serves its keys alone",
    arguments: [
      ("a613b046", PortBlock.fourthCompatibilityClusterPort), ("849b64a3", PortBlock.fifthCompatibilityClusterPort),
      ("58aa11c8", PortBlock.sixthCompatibilityClusterPort),
      ("38823c13", PortBlock.seventhCompatibilityClusterPort),
      ("0d19ddc9", PortBlock.eighthCompatibilityClusterPort), ("c9aaa4f1", PortBlock.ninthCompatibilityClusterPort),
      ("52a4ef73", PortBlock.tenthCompatibilityClusterPort), ("322085bb", PortBlock.eleventhCompatibilityClusterPort),
    ])
  func survivor(commit: String, port: Int) async throws {
    struct ExpectedPair: Decodable {
      struct Pair: Decodable {
        let survivor: Int
        let keys: [String: String]
      }

      let pair: Pair
    }
    try await ServerProcesses.with(port: port) { servers in
      _ = try await releasedBackup(servers, commit: commit)
      let pair = try JSONDecoder().decode(ExpectedPair.self, from: Data(contentsOf: servers.directory.appending(path: "expected.json")))
        .pair
      try files.moveItem(at: servers.directory.appending(path: "pair-data/\(pair.survivor)"), to: servers.data(of: pair.survivor))
      try await servers.start(pair.survivor)
      let keys = try await servers.retryUntilOK(pair.survivor, "keys")
      #expect(try JSONDecoder().decode([String: String].self, from: Data(keys.utf8)) == pair.keys)
      try await servers.retryUntilOK(pair.survivor, "keys/after", put: "value")
    }
  }
}
