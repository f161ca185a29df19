import Raft
import RaftServer
import Testing

@Suite("Membership changes that could harm a healthy cluster", .serialized, .hangLimit) struct MembershipMistakeTests {
  private func makeNodes(requestTimeoutTicks: Int = 3000) throws -> ServerNodes {
    try ServerNodes { config in
      config.raft.electionTicks = 50
      config.requestTimeoutTicks = requestTimeoutTicks
    }
  }

  @Test("A node that is removed right after its addition was refused stays removed") func revokedAddition() async throws {
    // The last retry of the addition reaches the leader at tick 150, which keeps it until tick 250.
    let servers = try makeNodes(requestTimeoutTicks: 170)
    let node = try await servers.start(1, members: 1...1)
    try await eventually("a leader") { (try? await node.read { _ in }) != nil }
    await #expect(throws: MembershipRefusal.self) { try await node.changeMembership([.add(2, at: servers.address(of: 2))]) }
    try await node.changeMembership([.remove(2)])
    try await Task.sleep(for: .milliseconds(300))
    #expect(await node.members == ConfState(voters: [1]))
    // A new request may still add it.
    try await servers.start(2, members: nil)
    try await node.changeMembership([.add(2, at: servers.address(of: 2))])
    try await servers.end()
  }

  @Test("A removed node that still runs does not take the place of a new member with its ID") func lingeringNode() async throws {
    let servers = try makeNodes(requestTimeoutTicks: 400)
    let node = try await servers.start(1, members: 1...1)
    try await servers.start(2, members: nil)
    try await eventually("the addition") { (try? await node.changeMembership([.add(2, at: servers.address(of: 2))])) != nil }
    try await node.changeMembership([.remove(2)])
    await #expect(throws: MembershipRefusal.self) { try await node.changeMembership([.add(2, at: servers.address(of: 9))]) }
    #expect(await node.members.voters == [1])
    try await servers.end()
  }

  @Test("A removal ends an addition that is still waiting") func waitingAddition() async throws {
    let servers = try makeNodes(requestTimeoutTicks: 400)
    let node = try await servers.start(1, members: 1...1)
    let addition = Task { try await node.changeMembership([.add(2, at: servers.address(of: 2))]) }
    try await eventually("a learner") { await node.members.learners == [2] }
    try await node.changeMembership([.remove(2)])
    let refusal = await #expect(throws: MembershipRefusal.self) { try await addition.value }
    #expect(refusal?.description.contains("node 2 was removed") == true)
    #expect(await node.members == ConfState(voters: [1]))
    try await servers.end()
  }

  @Test("A running member moves only to an address at which it answers", arguments: [true, false])
  func wrongAddress(movesLeader: Bool) async throws {
    let servers = try makeNodes()
    let cluster = try await servers.startCluster()
    let node = try #require(await servers.nodes[cluster.leader])
    let moved = movesLeader ? cluster.leader : cluster.follower
    let other = servers.address(of: NodeID(moved.value % 3 + 1))
    let before = await node.addresses
    for address in [other, other.replacing("127.0.0.1", with: "localhost"), servers.address(of: 9)] {
      let refusal = await #expect(throws: MembershipRefusal.self) { try await node.changeMembership([.add(moved, at: address)]) }
      #expect(refusal?.description.contains("node \(moved) does not answer at \(address)") == true)
      #expect(await node.addresses == before)
    }
    let alias = servers.address(of: moved).replacing("127.0.0.1", with: "localhost")
    try await node.changeMembership([.add(moved, at: alias)])
    #expect(await node.addresses[moved] == alias)
    try await servers.end()
  }

  @Test("A stopped member may move to a free address, but not to that of another node") func stoppedMember() async throws {
    let servers = try makeNodes()
    let cluster = try await servers.startCluster()
    let node = try #require(await servers.nodes[cluster.leader])
    try await servers.stop(cluster.follower)
    let taken = MembershipStep.add(cluster.follower, at: servers.address(of: cluster.leader))
    await #expect(throws: MembershipRefusal.self) { try await node.changeMembership([taken]) }
    try await node.changeMembership([.add(cluster.follower, at: servers.address(of: 9))])
    #expect(await node.addresses[cluster.follower] == servers.address(of: 9))
    try await servers.end()
  }

  @Test("A learner whose round trip exceeds the election timeout is promoted under steady writes") func distantLearner() async throws {
    let servers = try ServerNodes { $0.raft.electionTicks = 20 }
    let leader = try await servers.start(1, members: 1...1, outgoing: [.latency(milliseconds: 400)])
    try await servers.start(2, members: nil, outgoing: [.latency(milliseconds: 400)])
    let writer = Task {
      while true {
        _ = try? await leader.propose([0])
        try await Task.sleep(for: .milliseconds(20))
      }
    }
    defer { writer.cancel() }
    try await eventually("a leader") { (try? await leader.read { _ in }) != nil }
    try? await leader.changeMembership([.add(2, at: servers.address(of: 2))])
    try await eventually("the promotion") { await leader.members.voters == [1, 2] }
    writer.cancel()
    try await servers.end()
  }

  @Test("A leader hands over before it is removed", arguments: [true, false]) func removedLeader(asksLeader: Bool) async throws {
    let servers = try makeNodes()
    let cluster = try await servers.startCluster()
    let follower = try #require(await servers.nodes[cluster.follower])
    // Only a transfer can elect a leader now.
    await servers.changeAllLinks(.block(.preVote, true))
    try await servers.nodes[asksLeader ? cluster.leader : cluster.follower]?.changeMembership([.remove(cluster.leader)])
    await #expect(throws: Never.self) { try await follower.propose([1]) }
    try await servers.end()
  }

  @Test("A removal that is applied but not confirmed says so") func unconfirmedRemoval() async throws {
    let servers = try makeNodes(requestTimeoutTicks: 200)
    let cluster = try await servers.startCluster()
    let node = try #require(await servers.nodes[cluster.leader])
    // Confirmations travel as read responses.
    await servers.changeAllLinks(.block(.readIndexResponse, true))
    await #expect { try await node.changeMembership([.remove(cluster.follower)]) } throws: { "\($0)".hasPrefix("the removal is committed") }
    #expect(await node.members.voters.count == 2)
    try await servers.end()
  }
}
