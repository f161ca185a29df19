import Foundation
import Raft
import RaftServer
import Testing

@Suite("Deadlines, status and compaction", .serialized, .hangLimit) struct OperationTests {
  @Test("A read times out at a node that gets heartbeats but no entries") func readDeadline() async throws {
    let servers = try ServerNodes { ($0.tick, $0.requestTimeoutTicks) = (.milliseconds(50), 40) }
    let (leader, follower) = try await servers.startCluster()
    await servers.links[leader]?.change(linkTo: follower, .block(.append, true))
    _ = try await servers.nodes[leader]?.propose([1])
    await #expect(throws: ServerError.readUnconfirmed) { try await servers.nodes[follower]?.read { $0.commands } }
    try await servers.end()
  }

  @Test("A write that the old leader never got is answered after the leader change, not at its deadline") func lostForward() async throws {
    let servers = try ServerNodes { ($0.tick, $0.requestTimeoutTicks, $0.raft.enableFastPath) = (.milliseconds(50), 1_000_000, false) }
    let (leader, follower) = try await servers.startCluster()
    let node = try #require(await servers.nodes[follower])
    await servers.links[follower]?.change(linkTo: leader, .block(.propose, true))
    let write = Task { try await node.propose([1]) }
    try await Task.sleep(for: .milliseconds(200))
    try await servers.stop(leader)
    await #expect(throws: ServerError.outcomeUnknown) { try await write.value }
    try await servers.end()
  }

  @Test("Each write during a leadership transfer succeeds exactly once") func handover() async throws {
    let servers = try ServerNodes { ($0.tick, $0.raft.electionTicks, $0.raft.enableFastPath) = (.milliseconds(50), 20, false) }
    var leader = try await servers.startCluster().leader
    let (nodes, count) = (await servers.nodes, Counter())
    let writers = nodes.map { id, node in
      Task {
        var written: [String] = []
        while !Task.isCancelled {
          let command = "\(id)-\(written.count)"
          _ = try await Task { try await node.propose(Array(command.utf8)) }.value
          written.append(command)
          count.add()
        }
        return written
      }
    }
    for _ in 1...6 {
      try await count.wait(for: 6)
      let successor = NodeID(leader.value % 3 + 1)
      try await nodes[leader]?.transferLeadership(to: successor)
      leader = successor
    }
    for writer in writers { writer.cancel() }
    var written: [String] = []
    for writer in writers { written += try await writer.value }
    #expect(try await nodes[leader]?.read { $0.commands.sorted() } == written.sorted())
    try await servers.end()
  }

  @Test("A leader whose disk is full stops claiming to lead") func stalledLeader() async throws {
    let servers = try ServerNodes { $0.tick = .milliseconds(50) }
    let disks: [NodeID: DiskFaults] = [1: DiskFaults(), 2: DiskFaults(), 3: DiskFaults()]
    let leader = try await servers.startCluster(disks: disks).leader
    let node = try #require(await servers.nodes[leader])
    disks[leader]?.isStalled = true
    let write = Task { try await node.propose([1]) }
    try await eventually("the stall") { await node.problem?.contains("the disk rejects writes") == true }
    #expect(await node.status.softState == SoftState())
    write.cancel()
    disks[leader]?.isStalled = false
    try await eventually("recovery") { await node.problem == nil }
    try await servers.end()
  }

  @Test("Entries retained before a snapshot are bounded by bytes") func trailingBytes() async throws {
    let servers = try ServerNodes { ($0.snapshotThresholdBytes, $0.requestTimeoutTicks) = (200_000, 1000) }
    let node = try await servers.start(1, members: 1...1)
    // The state machine ignores commands that start with a zero byte.
    for _ in 1...100 { _ = try await node.propose([UInt8](repeating: 0, count: 20_000)) }
    try await eventually("a short log") { try Data(contentsOf: servers.directory.appending(path: "1/log")).count < 500_000 }
    try await servers.end()
  }

  @Test("A failing snapshot is not retried for every write, and succeeds later") func snapshotBackoff() async throws {
    let servers = try ServerNodes { ($0.snapshotThresholdBytes, $0.requestTimeoutTicks) = (1_000, 1000) }
    let node = try await servers.start(1, members: 1...1)
    let (obstacle, log) = (servers.directory.appending(path: "1/log.next"), servers.directory.appending(path: "1/log"))
    try FileManager.default.createDirectory(at: obstacle, withIntermediateDirectories: true)
    for _ in 1...200 { _ = try await node.propose([UInt8](repeating: 0, count: 100)) }
    #expect((1..<20).contains(await node.readLocally { $0.snapshotCount.value }))
    try FileManager.default.removeItem(at: obstacle)
    try await eventually("a snapshot") { try Data(contentsOf: log).count < 5_000 }
    try await servers.end()
  }

  @Test("A heartbeat reveals a lost directory even without the handshake") func heartbeat() async throws {
    // Node 1 must stay in office, even on a busy machine. A new leader knows of no acknowledgements, and would refill the log.
    let servers = try ServerNodes {
      $0.tick = .milliseconds(50)
      $0.requestTimeoutTicks = 400
      $0.raft.checkQuorum = false
    }
    for id: NodeID in 1...3 { try await servers.start(id, hasVerifier: false, mayCampaign: id == 1) }
    for number in 1...5 { _ = try await servers.nodes[1]?.propose(Array("\(number)".utf8)) }
    _ = try await servers.states(count: 5)
    let follower: NodeID = 2
    try await servers.stop(follower)
    try FileManager.default.removeItem(at: servers.directory.appending(path: "\(follower)"))
    let node = try await servers.start(follower, hasVerifier: false, mayCampaign: false)
    try await eventually("the node stops") { await node.problem?.contains("it acknowledged index") == true }
    await #expect(throws: DataLossError.self) { try await servers.stop(follower) }
    try await servers.end()
  }
}
