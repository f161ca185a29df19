import Foundation
import Raft
import RaftStorage
import Testing

@Suite("Moves across releases", .serialized, .hangLimit) struct MoveUpgradeTests {
  private static let previous = ProcessInfo.processInfo.environment["FASTRAFT_PREVIOUS_NODE"]

  @Test(
    "Colliding writes commit once through an upgrade, a downgrade and crashes of the leader, and keep moving",
    .enabled(if: previous != nil, "FASTRAFT_PREVIOUS_NODE does not name the fastraft-node of the last release"))
  func thereAndBack() async throws {
    try await ServerProcesses.with { servers in
      await servers.use(["--fast", "--allow-faults"])
      var executables = [String?](repeating: Self.previous, count: 3)
      for node in 1...3 { try await servers.start(node, executable: Self.previous) }
      var acknowledged: [String] = []
      for executable in [nil, Self.previous] {
        for node in 1...3 {
          executables[node - 1] = executable
          // Each node is the leader when it is killed: first in the release that it leaves, and then in the other.
          for isReplacement in [true, false] {
            try await prepare(leader: node, servers)
            let before = try await moveCount(at: node, servers)
            for _ in 1...3 { acknowledged += await collide(servers) }
            let hasMoved = try await moveCount(at: node, servers) > before
            if !isReplacement { #expect(hasMoved, "node \(node) of \(executables)") }
            acknowledged += try await collide(crashing: node, servers)
            try await servers.start(node, executable: executables[node - 1])
          }
        }
      }
      try await prepare(leader: 1, servers)
      for node in 1...3 { await servers.kill(node) }
      #expect(acknowledged.count > 100)
      for node in 1...3 {
        let values = try loggedValues(of: node, servers)
        #expect(Set(values).count == values.count && Set(values).isSuperset(of: acknowledged))
      }
    }
  }

  /// Elects `leader`, and adds the latency that makes later writes collide.
  private func prepare(leader: Int, _ servers: ServerProcesses) async throws {
    try await servers.leader()
    try await servers.retryUntilOK(leader, "leader/\(leader)", put: "")
    for node in 1...3 {
      try await servers.inject("latency \(node)>\(node % 3 + 1) \(node)>\((node + 1) % 3 + 1) 10", at: node)
      try await servers.retryUntilOK(node, "keys/key", put: "alone")
    }
    try await leaveContention(servers)
  }

  /// A node returns to the fast track after some writes without a rival.
  private func leaveContention(_ servers: ServerProcesses) async throws {
    for node in 1...3 {
      for _ in 1...8 { try await servers.retryUntilOK(node, "keys/key", put: "alone") }
    }
  }

  /// Writes a new value at each node at once, and returns the values that were acknowledged.
  private func collide(_ servers: ServerProcesses) async -> [String] {
    await withTaskGroup(of: [String].self) { group in
      for node in 1...3 {
        let value = "<\(UUID().uuidString)>"
        group.addTask { await servers.ask(node, "keys/key", put: value) == nil ? [] : [value] }
      }
      return await group.reduce([], +)
    }
  }

  private func collide(crashing leader: Int, _ servers: ServerProcesses) async throws -> [String] {
    try await leaveContention(servers)
    async let acknowledged = collide(servers)
    try await Task.sleep(for: .milliseconds(20))
    await servers.kill(leader)
    return await acknowledged
  }

  private func moveCount(at node: Int, _ servers: ServerProcesses) async throws -> Int {
    let line = try await servers.retryUntilOK(node, "metrics").split(separator: "\n").first { $0.hasPrefix("raft_moves_total") }
    return line.flatMap { Int($0.split(separator: " ")[1]) } ?? 0
  }

  private func loggedValues(of node: Int, _ servers: ServerProcesses) throws -> [String] {
    let log = try #require(try WriteAheadLog.openReadOnly(directory: servers.data(of: node).path, node: NodeID(node)))
    defer { log.close() }
    return try log.entries(from: log.firstIndex(), to: log.lastIndex() + 1, sizeInBytesMax: .max).compactMap { entry in
      String(decoding: entry.data, as: UTF8.self).firstMatch(of: #/<[0-9A-F-]{36}>/#).map { String($0.0) }
    }
  }
}
