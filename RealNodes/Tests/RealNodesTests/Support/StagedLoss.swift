import Foundation
import Testing

/// Makes three real nodes lose an acknowledged write.
enum StagedLoss {
  /// How the log of node 1, which has a write's last copy, differs from that of node 3.
  enum Fork: CaseIterable {
    /// Node 1 does not know that the write is committed.
    case uncommitted
    case committed
    case committedInClassicRaft
    /// Node 3 has compacted its log.
    case snapshot
    /// Node 1 has compacted its log beyond the end of the other, which has the later term. Neither may vote for the other.
    case deadlock
    /// Both logs have a leader in the same term.
    case sameTerm
    case sameTermAndCompacted
  }

  private static var files: FileManager { .default }

  /// Writes until `node` has compacted away the entries that it has now, and `extra` more.
  static func compact(at node: Int, extra: Int = 5, _ servers: ServerProcesses) async throws {
    let missed = try #require(try await servers.status(of: node).appliedIndex)
    try await eventually("a snapshot") {
      try await servers.retryUntilOK(node, "keys/filler", put: String(repeating: "v", count: 2000))
      let line = servers.log(of: node).split(separator: "\n").last { $0.contains("saved a snapshot") }
      return line?.firstMatch(of: #/raft\.index=(\d+)/#).flatMap { Int($0.1) } ?? 0 > missed + extra
    }
  }

  /// Stops all nodes, and takes an image of node 2.
  static func foundAndTakeImage(_ servers: ServerProcesses) async throws {
    try await servers.start(1...3)
    try await servers.leader()
    for node in 1...3 { await servers.kill(node) }
    try files.copyItem(at: servers.data(of: 2), to: servers.data(of: 12))
  }

  static func putImageInPlace(_ servers: ServerProcesses) throws {
    try files.moveItem(at: servers.data(of: 2), to: servers.data(of: 13))
    try files.moveItem(at: servers.data(of: 12), to: servers.data(of: 2))
  }

  private static func options(for fork: Fork) -> [String] {
    let isCompacted = [.snapshot, .deadlock, .sameTermAndCompacted].contains(fork)
    return [fork == .committedInClassicRaft ? "--classic" : "--allow-faults"] + (isCompacted ? ["--log-bytes", "4096"] : [])
  }

  /// Node 2 admits its loss for four election timeouts. Long ones let even a slow machine deliver the admission.
  static func startImage(_ fork: Fork, _ servers: ServerProcesses) async throws {
    await servers.use(options(for: fork) + ["--election-timeout", "5000"])
    try await servers.start(2)
    await servers.use(options(for: fork))
  }

  /// Nodes 1 and 2 acknowledge one write. Then node 2 starts from an earlier image, and acknowledges another with node 3.
  static func lose(_ fork: Fork, _ servers: ServerProcesses) async throws {
    await servers.use(options(for: fork))
    try await foundAndTakeImage(servers)
    try await servers.start(1...2)
    try await servers.leader(of: 1...2)
    if fork == .uncommitted {
      try await servers.retryUntilOK(2, "leader/2", put: "")
      try await servers.retryUntilOK(2, "keys/earlier", put: "value")
      try await servers.inject("latency 2>1 200", at: 2)
    }
    try await servers.retryUntilOK(2, "keys/first", put: "in the first history")
    if [.deadlock, .sameTermAndCompacted].contains(fork) { try await compact(at: 1, extra: 40, servers) }
    if fork != .uncommitted { try await servers.retryUntilOK(1, "keys/first") }
    await servers.kill(2)
    let lostTerm = try await servers.status(of: 1).term
    try await servers.stop(1)

    try putImageInPlace(servers)
    try await startImage(fork, servers)
    try await servers.start(3)
    try await servers.leader(of: 2...3)
    try await eventually("a later term") {
      if [.sameTerm, .sameTermAndCompacted].contains(fork) { return true }
      for node in 2...3 { try await servers.retryUntilOK(node, "leader/\(node)", put: "") }
      return try await servers.status(of: 3).term > lostTerm
    }
    try await servers.retryUntilOK(3, "keys/second", put: "in the second history")
    if fork == .snapshot { try await compact(at: 3, servers) }
  }
}
