import Raft
import RaftRecording
import RaftServer
import Testing

@Suite("A replicated node", .serialized, .hangLimit) struct ReplicatedNodeTests {
  private func command(_ number: Int) -> [UInt8] { Array("command \(number)".utf8) }

  // With seed 0, each server picks a random seed. With seed 7, all three servers share a seed but must still generate distinct request IDs.
  @Test("answers each command once, and applies commands in the same order on every node", arguments: [0, 7] as [UInt64])
  func order(seed: UInt64) async throws {
    let servers = try ServerNodes { $0.raft.seed = seed }
    let nodes = [try await servers.start(1), try await servers.start(2), try await servers.start(3)]
    let answers = try await withThrowingTaskGroup(of: Int.self) { group in
      for number in 0..<300 { group.addTask { try await nodes[number % 3].propose(command(number)) } }
      return try await group.reduce(into: []) { $0.append($1) }
    }
    // Each proposal returns its command's position in the order in which the commands were applied.
    #expect(answers.sorted() == Array(1...300))
    let states = try await servers.states(count: 300)
    #expect(states[0] == states[1] && states[1] == states[2] && Set(states[0]).count == 300)
    #expect(try await nodes[2].read { $0.commands.count } == 300)
    try await servers.end()
  }

  @Test("adds two members at once from a snapshot, and removes others") func membership() async throws {
    let servers = try ServerNodes { ($0.snapshotThresholdBytes, $0.trailingEntries, $0.requestTimeoutTicks) = (2_000, 5, 1000) }
    let first = try await servers.start(1)
    for id: NodeID in 2...3 { try await servers.start(id) }
    for number in 1...80 { _ = try await first.propose(command(number)) }
    for id: NodeID in 4...5 { try await servers.start(id, members: nil) }
    try await first.changeMembership([4, 5].map { .add($0, at: servers.address(of: $0)) })
    #expect(await first.members == ConfState(voters: [1, 2, 3, 4, 5]))
    // Let the new nodes catch up before proposing. Otherwise node 5 could receive its own command as part of a snapshot, and would never
    // see the command's result.
    _ = try await servers.states(count: 80)
    #expect(try await servers.nodes[5]?.propose(command(81)) == 81)
    let states = try await servers.states(count: 81)
    #expect(states.count == 5 && states.allSatisfy { $0 == (1...81).map { "command \($0)" } })
    try await first.changeMembership([.remove(2), .remove(3)])
    #expect(await first.addresses.keys.sorted() == [1, 4, 5])
    try await servers.stop(2)
    try await servers.stop(3)
    #expect(try await first.propose(command(82)) == 82)
    try await servers.end()
  }

  @Test("holds a write for the next leader once the current one has been removed") func removedLeader() async throws {
    let servers = try ServerNodes { $0.requestTimeoutTicks = 1000 }
    for id: NodeID in 1...3 { try await servers.start(id) }
    _ = try await servers.nodes[1]?.propose(command(1))
    let leader = try #require(await servers.nodes[1]?.status.softState.leader)
    let follower = try #require(await servers.nodes[leader == 1 ? 2 : 1])
    try await follower.changeMembership([.remove(leader)])
    try await servers.stop(leader)
    #expect(try await follower.propose(command(2)) == 2)
    try await servers.end()
  }

  @Test("restores its state from its log and snapshot before any peer contacts it") func restart() async throws {
    let servers = try ServerNodes { ($0.snapshotThresholdBytes, $0.trailingEntries) = (2_000, 5) }
    var node = try await servers.start(1, members: 1...1)
    for number in 1...60 { _ = try await node.propose(command(number)) }
    try await servers.stop(1)
    await #expect(throws: ServerError.notRunning) { try await node.propose(command(0)) }
    node = try await servers.start(1, members: 1...1)
    #expect(try await node.read { $0.commands } == (1...60).map { "command \($0)" })
    try await servers.end()
  }

  @Test("stalls while its disk is full, so that another node takes over, and resumes when there is space") func fullDisk() async throws {
    let servers = try ServerNodes()
    let disks = [DiskFaults(), DiskFaults(), DiskFaults()]
    for id in 1...3 { try await servers.start(NodeID(id), disk: disks[id - 1]) }
    _ = try await servers.nodes[1]?.propose(command(1))
    let leader = try #require(await servers.nodes[1]?.status.softState.leader)
    disks[Int(leader) - 1].isStalled = true
    let other = try #require(await servers.nodes[NodeID(leader.value % 3 + 1)])
    // Commands pending at the old leader may end with an unknown outcome while a new leader takes over.
    while await other.status.softState.leader == leader { _ = try? await other.propose(command(2)) }
    disks[Int(leader) - 1].isStalled = false
    let count = await other.readLocally { $0.commands.count }
    let states = try await servers.states(count: count)
    #expect(states[0] == states[1] && states[1] == states[2])
    try await servers.end()
  }

  @Test("reports that a command was not applied when there is no majority") func noMajority() async throws {
    let servers = try ServerNodes { $0.requestTimeoutTicks = 30 }
    let node = try await servers.start(1)
    let reason = "a new cluster needs all its founders, so this node waits for node 2 and node 3"
    await #expect(throws: ServerError.notProposed(reason)) { try await node.propose(command(1)) }
    await #expect(throws: ServerError.readUnconfirmed) { try await node.read { $0.commands } }
    await #expect(throws: ServerError.self) { try await node.changeMembership([.remove(3)]) }
    try await servers.end()
  }

  @Test("gives a recorder everything needed to replay the node, optionally without payloads")
  func recorder() async throws {
    let servers = try ServerNodes { ($0.snapshotThresholdBytes, $0.trailingEntries) = (2_000, 5) }
    var options = RecorderOptions()
    options.payloads = .hashed
    let place = servers.directory.path
    for id: NodeID in 1...3 { try await servers.start(id, recorder: FlightRecorder(directory: place, options: options)) }
    let node = try #require(await servers.nodes[1])
    for number in 1...50 { _ = try await node.propose(command(number)) }
    let successor = NodeID(try #require(await node.status.softState.leader).value % 3 + 1)
    try await node.transferLeadership(to: successor)
    for number in 51...100 { _ = try await node.propose(command(number)) }
    for id: NodeID in 1...3 { try await servers.stop(id) }
    let report = try MergeReport(checking: [place])
    #expect(report.agrees, "\(report.problems)")
    #expect(report.nodes.map(\.id) == [1, 2, 3] && report.nodes.allSatisfy { $0.comparedCount > 3 })
    #expect(report.matchedCount > 100 && report.strangerCount == 0)
    try await servers.end()
  }
}
