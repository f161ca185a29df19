import Foundation
import Raft
import RaftRecording
import Testing

@testable import RaftServer

@Suite("Direct commits on real nodes", .serialized, .hangLimit) struct DirectCommitTests {
  /// The value of the node's time series whose name or labels contain `text`.
  private func metric(_ text: String, at node: Int, _ servers: ServerProcesses) async throws -> Int {
    let lines = try await servers.retryUntilOK(node, "metrics").split(separator: "\n")
    let line = try #require(lines.first { !$0.hasPrefix("#") && $0.contains(text) })
    return try #require(Int(line.split(separator: " ")[1]))
  }

  @Test("A follower answers a write before the leader knows of its commit, and a read at the leader waits for it")
  func heldRead() async throws {
    try await ServerProcesses.with { servers in
      await servers.use(["--fast", "--allow-faults"])
      try await servers.start(1...3)
      let leader = try await servers.leader()
      let followers = (1...3).filter { $0 != leader }
      try await servers.retryUntilOK(leader, "keys/key", put: "old")
      for node in followers {
        for kind in ["MsgAppResp", "MsgFastVote"] { try await servers.inject("block \(node)>\(leader) \(kind)", at: node) }
      }
      try #require(try await servers.request("PUT", followers[0], "keys/key", "new").status == 200)
      // On a busy machine, the held read can time out before the links are healed. The first answer must have the new value all the same.
      let read = Task { try await servers.retryUntilOK(leader, "keys/key") }
      try await eventually("the leader holds the read") { try await metric("raft_held_reads_total", at: leader, servers) > 0 }
      for node in followers { try await servers.inject("heal", at: node) }
      #expect(try await read.value == "new")
      #expect(try await metric("\"acknowledgements\"", at: followers[0], servers) == 1)
      #expect(try await servers.status(of: followers[0]).directCommits == 1)
      #expect(try await servers.status(of: followers[1]).directCommits == 0)
    }
  }

  @Test("A distant follower of five commits by votes, and the recordings replay", arguments: ["all", "hashes"])
  func votes(recording: String) async throws {
    try await ServerProcesses.with(founderCount: 5) { servers in
      await servers.use(["--fast", "--allow-faults", "--record", recording])
      try await servers.start(1...5)
      var follower = try await servers.leader(of: 1...5) % 5 + 1
      for node in 1...5 {
        for peer in 1...5 where peer != node { try await servers.inject("latency \(node)>\(peer) 40", at: node) }
      }
      try await eventually("a follower commits by votes") {
        follower = try await servers.status(of: follower).leader % 5 + 1
        try await servers.retryUntilOK(follower, "keys/key", put: "value")
        return try await metric("\"votes\"", at: follower, servers) >= 10
      }
      let status = try await servers.status(of: follower)
      #expect(status.asksForDirectCommits == true && status.directCommits ?? 0 >= 10)
      for node in 1...5 { await servers.kill(node) }
      let report = try MergeReport(checking: [servers.directory.path])
      #expect(report.agrees && report.matchedCount > 200, "\(report.lines)")
    }
  }

  @Test("A follower does without direct commits while the leader is near, and resumes them when it is far") func distance() async throws {
    let servers = try ServerNodes { $0.raft.electionTicks = 100 }
    let cluster = try await servers.startCluster()
    let node = try #require(await servers.nodes[cluster.follower])
    for link in await servers.links.values { link.change(linkTo: cluster.leader, .latency(milliseconds: 10)) }
    await node.assumeNearLeader()
    for _ in 1...20 { _ = try await node.propose([1]) }
    #expect(await node.directCommitCount == 0)
    #expect(await !node.track.isDirect)
    for _ in 1...150 { _ = try await node.propose([1]) }
    #expect(await node.directCommitCount > 0)
    #expect(await node.track.isDirect)
    try await servers.end()
  }

  @Test("A proposer counts copies while its own disk is busy") func busyDisk() async throws {
    let servers = try ServerNodes { $0.raft.electionTicks = 100 }
    for id: NodeID in 1...5 { try await servers.start(id, members: 1...5) { $0.forcesFastTrack = true } }
    // After a write at each node, all have saved each other's identities, for which messages would otherwise wait.
    for node in await servers.nodes.values {
      try await eventually("a write") { (try? await node.propose([0])) != nil }
    }
    let leader = try #require(await servers.nodes[1]?.status.softState.leader)
    let follower = NodeID(leader.value % 5 + 1)
    let node = try #require(await servers.nodes[follower])
    let gate = try #require(await servers.gates[follower])
    try await node.read { _ in }
    try await eventually("the disk is idle") { await node.isDiskIdle }
    for link in await servers.links.values { link.change(linkTo: leader, .latency(milliseconds: 300)) }
    let before = await node.directCommitCount
    gate.close()
    defer { gate.open() }
    let write = Task { try? await node.propose([1]) }
    try await eventually("a direct commit") { await node.directCommitCount > before }
    gate.open()
    _ = await write.value
    try await servers.end()
  }
}

extension ReplicatedNode {
  fileprivate var isDiskIdle: Bool { !writes.isBusy && unsavedPeers.isEmpty && runs.peers.isEmpty }

  /// A debug build on a busy machine may never see a short round trip.
  fileprivate func assumeNearLeader() { leaderDistance.record(roundTrip: .zero) }
}
