import Foundation
import RaftRecording
import Testing

@Suite("Recordings written by fastraft serve", .serialized) struct RecordingTests {
  private struct Status: Decodable { var leader: Int }

  /// Writes values to the running nodes in round-robin order.
  private func write(_ numbers: ClosedRange<Int>, to nodes: [Int], of servers: ServerProcesses) async throws {
    for number in numbers { _ = try await servers.retryUntilOK(nodes[number % nodes.count], "keys/key-\(number)", put: "value \(number)") }
  }

  @Test("replay correctly after writes, a leader crash and its restart", .hangLimit)
  func killedLeader() async throws {
    let servers = try ServerProcesses(.node)
    for node in 1...3 { try await servers.start(node) }
    do {
      try await write(1...40, to: [1, 2, 3], of: servers)
      let leader = try JSONDecoder().decode(Status.self, from: Data(try await servers.retryUntilOK(1, "status").utf8)).leader
      await servers.kill(leader)
      try await write(41...60, to: [1, 2, 3].filter { $0 != leader }, of: servers)
      try await servers.start(leader)
      try await write(61...80, to: [leader], of: servers)
      #expect(try await servers.retryUntilOK(leader, "keys/key-50") == "value 50")
      for node in 1...3 { await servers.kill(node) }
      let report = try MergeReport(checking: [servers.directory.path])
      #expect(report.agrees, "\(report.problems)")
      #expect(report.nodes.map(\.id) == [1, 2, 3] && report.nodes.allSatisfy { $0.comparedCount > 10 })
      #expect(report.nodes.map(\.fileCount) == (1...3).map { $0 == leader ? 2 : 1 })
      #expect(report.matchedCount > 200, "\(report.lines)")
    } catch { Issue.record("\(error)\n\(await servers.logs())") }
    await servers.end()
  }
}
