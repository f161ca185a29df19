import Raft
import Testing

@testable import RaftServer

@Suite("The handover of a leader that stops", .serialized, .hangLimit) struct HandoverTests {
  /// Starts three nodes that can no longer hold an election on their own. A transfer needs no pre-vote, so it still works.
  private func start() async throws -> (servers: ServerNodes, leader: NodeID) {
    let servers = try ServerNodes { config in
      config.raft.electionTicks = 100
      config.requestTimeoutTicks = 3000
    }
    let leader = try await servers.startCluster().leader
    _ = try await servers.nodes[leader]?.propose([1])
    _ = try await servers.states(count: 1)
    try await eventually("the followers acknowledge") { await servers.nodes[leader]?.isFullyReplicated == true }
    for link in await servers.links.values {
      for peer: NodeID in 1...3 { link.change(linkTo: peer, .block(.preVote, true)) }
    }
    return (servers, leader)
  }

  @Test("happens just after Raft has cleared its record of active followers") func afterQuorumCheck() async throws {
    let (servers, leader) = try await start()
    let node = try #require(await servers.nodes[leader])
    for link in await servers.links.values { link.change(linkTo: leader, .hold(true)) }
    try await eventually("the quorum check") { await node.activeFollowerCount == 0 }
    try await servers.stop(leader)
    try await eventually("a successor") { await servers.hasLeader() }
    try await servers.end()
  }

  @Test("turns to the other follower if the first does not take over") func secondChoice() async throws {
    let (servers, leader) = try await start()
    let node = try #require(await servers.nodes[leader])
    let link = try #require(await servers.links[leader])
    for peer: NodeID in 1...3 { link.change(linkTo: peer, .block(.timeoutNow, true)) }
    let stop = Task { try await servers.stop(leader) }
    try await eventually("the first transfer") { await node.status.leadTransferee != nil }
    let first = await node.status.leadTransferee
    for peer: NodeID in 1...3 where peer != first { link.change(linkTo: peer, .block(.timeoutNow, false)) }
    try await stop.value
    try await eventually("a successor") { await servers.hasLeader() }
    try await servers.end()
  }
}

extension ServerNodes {
  fileprivate func hasLeader() async -> Bool {
    for node in nodes.values where await node.status.softState.role == .leader { return true }
    return false
  }
}

extension ReplicatedNode {
  fileprivate var activeFollowerCount: Int {
    var count = 0
    node.withProgress { id, progress in if id != config.raft.id && progress.recentActive { count += 1 } }
    return count
  }

  fileprivate var isFullyReplicated: Bool {
    var matches: Set<LogIndex> = []
    node.withProgress { _, progress in matches.insert(progress.match) }
    return matches.count == 1
  }
}
