import Raft
import RaftServer
import Testing

@testable import RaftRecording

/// The nodes tick every 10 ms, so their election timeout starts at 100 to 200 ms.
@Suite("Elections that take longer than the election timeout", .serialized, .hangLimit) struct SlowElectionTests {
  @Test("Nodes with slow disks elect a leader") func slowDisks() async throws {
    let servers = try ServerNodes { $0.requestTimeoutTicks = 3000 }
    for id: NodeID in 1...3 { try await servers.start(id, syncMilliseconds: 300) }
    await #expect(throws: Never.self) { try await servers.nodes[1]?.read { _ in } }
    try await servers.end()
  }

  @Test("Distant nodes elect a leader, and their recordings replay", arguments: [false, true])
  func longLinks(usesTimedLeases: Bool) async throws {
    let servers = try ServerNodes { config in
      config.requestTimeoutTicks = 3000
      config.raft.readOnlyOption = usesTimedLeases ? .leaseBased : .safe
    }
    let place = servers.directory.path
    for id: NodeID in 1...3 {
      try await servers.start(id, recorder: FlightRecorder(directory: place), outgoing: [.latency(milliseconds: 150)])
    }
    await #expect(throws: Never.self) { try await servers.nodes[1]?.read { _ in } }
    for id: NodeID in 1...3 { try await servers.stop(id) }
    let report = try MergeReport(checking: [place])
    #expect(report.agrees, "\(report.problems)")
    #expect(report.strangerCount == 0)
    try await servers.end()
  }

  @Test("While elections fail, a node warns, and names the slow disk and the long link") func causes() async throws {
    let servers = try ServerNodes()
    let lines = LogLines()
    let first = try await servers.start(1, lines: lines, outgoing: [.block(.vote, true)])
    let second = try await servers.start(2, syncMilliseconds: 150, outgoing: [.block(.vote, true)])
    try await servers.start(3, outgoing: [.block(.vote, true), .latency(milliseconds: 200)])
    try await eventually("the peer's disk") { await first.problem?.contains("the disk of node 2 takes") == true }
    try await eventually("the link") { await first.problem?.contains("a round trip to node 3 takes") == true }
    try await eventually("its own disk") { await second.problem?.contains("the disk of node 2 takes") == true }
    #expect(lines.contains("the election timeout has grown"))
    try await servers.end()
  }

  /// `Benchmarks/servers/failover` measures the wait itself.
  @Test("--election-timeout sets the core's election timeout") func option() async throws {
    try await ServerProcesses.with(founderCount: 2) { servers in
      await servers.use(["--election-timeout", "2000"])
      try await servers.start(1...2)
      let leader = try await servers.leader(of: 1...2)
      try await servers.retryUntilOK(3 - leader, "health")
      await servers.kill(leader)
      try await eventually("a campaign") { try await servers.status(of: 3 - leader).role == "pre-candidate" }
      try await servers.stop(3 - leader)
      let recordings = try Recording.load([servers.data(of: 3 - leader).path])
      // A tick of fastraft-node lasts 50 ms.
      #expect(recordings.first?.header.config.electionTicks == 40)
      for value in ["499", "60001", "1s"] {
        let node = ["--id", "9", "--join", servers.address(of: 9), "--data", servers.data(of: 9).path]
        #expect(try await servers.run(node + ["--election-timeout", value]).status == 64)
      }
    }
  }
}
