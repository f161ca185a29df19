import Foundation
import Testing

@Suite("A node that may hold the last copy of a write", .serialized, .hangLimit) struct LastCopyTests {
  private let files = FileManager.default

  /// Writes until `node` has compacted away the entries that it has now.
  private func compact(at node: Int, _ servers: ServerProcesses) async throws {
    let missed = try #require(try await servers.status(of: node).appliedIndex)
    try await eventually("a snapshot") {
      try await servers.retryUntilOK(node, "keys/filler", put: String(repeating: "v", count: 2000))
      let line = servers.log(of: node).split(separator: "\n").last { $0.contains("saved a snapshot") }
      return line?.firstMatch(of: #/raft\.index=(\d+)/#).flatMap { Int($0.1) } ?? 0 > missed + 5
    }
  }

  private func putImageInPlace(_ servers: ServerProcesses) throws {
    try files.removeItem(at: servers.data(of: 2))
    try files.moveItem(at: servers.data(of: 12), to: servers.data(of: 2))
  }

  /// Only nodes 1 and 2 get a write. Then node 2 starts from an earlier image, and node 3 leads it.
  private func loseWrite(hidingCommit: Bool, _ servers: ServerProcesses) async throws {
    try await servers.start(1...3)
    try await servers.leader()
    try await servers.stop(3)
    try await servers.stop(2)
    try files.copyItem(at: servers.data(of: 2), to: servers.data(of: 12))
    try await servers.start(2)
    try await servers.leader(of: 1...2)
    try await servers.retryUntilOK(2, "leader/2", put: "")
    try await servers.retryUntilOK(2, "keys/earlier", put: "value")
    if hidingCommit { try await servers.inject("latency 2>1 200", at: 2) }
    try await servers.retryUntilOK(2, "keys/key", put: "acknowledged")
    await servers.kill(2)
    let lostTerm = try await servers.status(of: 1).term
    await servers.kill(1)
    try putImageInPlace(servers)
    try await servers.start(2...3)
    try await servers.leader(of: 2...3)
    // Otherwise node 1 would have the newer log, and would not vote for node 3.
    try await eventually("a later term") {
      for node in 2...3 { try await servers.retryUntilOK(node, "leader/\(node)", put: "") }
      return try await servers.status(of: 3).term > lostTerm
    }
  }

  private func backUp(_ node: Int, _ servers: ServerProcesses) async throws -> (advice: String, hasWrite: Bool) {
    let backup = servers.directory.appending(path: "backup-\(node)")
    let result = try await servers.run(["--id", "\(node)", "--data", servers.data(of: node).path, "--backup", backup.path])
    try #require(result.status == 0, "\(result)")
    return (result.output, try Data(contentsOf: backup).contains(Data("acknowledged".utf8)))
  }

  @Test("It exits before a leader replaces its log, even after a restart", arguments: [true, false])
  func replacement(bySnapshot: Bool) async throws {
    try await ServerProcesses.with { servers in
      await servers.use(["--allow-faults"] + (bySnapshot ? ["--log-bytes", "1024"] : []))
      try await loseWrite(hidingCommit: !bySnapshot, servers)
      if bySnapshot { try await compact(at: 3, servers) }
      try await servers.inject("cut 3>1", at: 3)
      try await servers.start(1)
      #expect(try await servers.exitStatus(of: 2) == 65)
      try await eventually("the proof") { servers.log(of: 1).contains("this node keeps its log") }
      #expect(try await servers.stop(1) == 0, "the proof alone stops no node")

      try await servers.inject("heal", at: 3)
      try await servers.start(1)
      #expect(try await servers.exitStatus(of: 1) == 65)
      #expect(servers.log(of: 1).contains("Error: node 2 has lost acknowledged state, so leader 3 may lack"))
      let kept = try await backUp(1, servers)
      #expect(kept.hasWrite && kept.advice.contains("may hold the only copy"), "\(kept)")
      let rolledBack = try await backUp(2, servers)
      #expect(!rolledBack.hasWrite && rolledBack.advice.contains("prefer a backup from a node that has lost none"), "\(rolledBack)")
      #expect(servers.log(of: 2).contains("a node that has lost nothing"))
    }
  }

  @Test("It gets the proof although the other node is the first to call, and stops") func lateCall() async throws {
    try await ServerProcesses.with { servers in
      await servers.use(["--allow-faults"])
      try await loseWrite(hidingCommit: false, servers)
      for node in 2...3 { await servers.kill(node) }
      try await servers.start(1)
      try await eventually("a failed call") { servers.log(of: 1).contains("cannot reach node 2") }
      let known = servers.log(of: 1).count
      try await servers.start(2)
      #expect(try await servers.exitStatus(of: 2) == 65)
      try await eventually("the proof") { servers.log(of: 1).dropFirst(known).contains("this node keeps its log") }
    }
  }

  @Test("It takes snapshots again once a leader has its whole log") func lapse() async throws {
    try await ServerProcesses.with(founderCount: 5) { servers in
      await servers.use(["--log-bytes", "1024"])
      try await servers.start(1...5)
      try await servers.leader(of: 1...5)
      try await servers.stop(2)
      try files.copyItem(at: servers.data(of: 2), to: servers.data(of: 12))
      try await servers.start(2)
      try await servers.leader(of: 1...5)
      try await servers.retryUntilOK(2, "leader/2", put: "")
      try await servers.retryUntilOK(1, "keys/key", put: "acknowledged")
      for node in 2...5 { await servers.kill(node) }
      try putImageInPlace(servers)
      try await servers.start(2)
      #expect(try await servers.exitStatus(of: 2) == 65)
      try await eventually("the proof") { servers.log(of: 1).contains("this node keeps its log") }

      // With three of five running, every commit needs node 1.
      try await servers.start(3...4)
      try await servers.retryUntilOK(1, "keys/later", put: "value")
      try await servers.stop(1)
      try await servers.start(5)
      try await servers.leader(of: 3...5)
      for node in 3...5 { try await compact(at: node, servers) }
      try await servers.start(1)
      #expect(try await servers.retryUntilOK(1, "keys/key") == "acknowledged")
      #expect(servers.log(of: 1).contains("installed the leader's snapshot"))
    }
  }
}
