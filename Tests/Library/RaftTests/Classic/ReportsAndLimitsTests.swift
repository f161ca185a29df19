import Raft
import Testing

/// Covers the etcd/raft features that its transcripts have no command for.
@Suite("Snapshot reports, forwarding, flow control and bootstrap match etcd/raft's documentation") struct ReportsAndLimitsTests {
  /// A cluster in which node 1 leads and node 2 is waiting for a snapshot at index 6.
  private func waiting() throws -> TestCluster {
    var cluster = try Classic.led(3)
    cluster.isolate(2)
    for number in UInt8(1)...4 { try cluster[1].propose([number]) }
    try cluster.settle()
    try cluster[1].storage.createSnapshot(at: 6, confState: cluster[1].replica.tracker.confState, data: [])
    try cluster[1].storage.compact(to: 6)
    cluster.isolate(nil)
    cluster.isLost = { $0.kind == .snapshot }
    try cluster.tick()
    try #require(cluster[1].status.progress[2]?.state == .snapshot)
    return cluster
  }

  @Test("After a failed snapshot the leader probes from the match index, and after a successful one from the snapshot's index")
  func snapshotReports()
    throws
  {
    for succeeded in [false, true] {
      var cluster = try waiting()
      let lines = Lines()
      cluster[1].logger = lines
      cluster[1].reportSnapshot(2, succeeded: succeeded)
      let progress = try #require(cluster[1].status.progress[2])
      #expect(progress.next == (succeeded ? 7 : progress.match + 1) && progress.pendingSnapshot == 0)
      // The leader sends nothing until the follower responds, and then probes.
      try cluster[1].propose([9])
      #expect(try cluster.outbox(.append).filter { $0.to == 2 }.isEmpty)
      let outcome = succeeded ? "succeeded" : "failed"
      let state = "StateProbe match=\(progress.match) next=\(progress.next)"
      #expect(lines.all == ["DEBUG 1 snapshot \(outcome), resumed sending replication messages to 2 [\(state)]"])
      try cluster.receive(.heartbeatResponse, from: 2, to: 1, term: 2)
      #expect(try cluster.outbox(succeeded ? .append : .snapshot).filter { $0.to == 2 }.count == 1)
    }
  }

  @Test("A report is ignored unless a leader has a snapshot in flight to that peer") func ignoredReports() throws {
    var cluster = try waiting()
    for (reporter, peer) in [(1, 9), (1, 3), (2, 1), (3, 2)] as [(NodeID, NodeID)] {
      let before = cluster[reporter].status
      for succeeded in [false, true] { cluster[reporter].reportSnapshot(peer, succeeded: succeeded) }
      #expect(cluster[reporter].status.progress == before.progress && !cluster[reporter].hasReady())
    }
  }

  @Test("With forwarding disabled, a follower drops and logs configuration changes but still forwards reads and transfers")
  func forwarding() throws {
    var cluster = try Classic.led(3) { $0.disableProposalForwarding = true }
    let lines = Lines()
    cluster[2].logger = lines
    let change = AnyConfChange.v1(ConfChange(kind: .addLearnerNode, node: 4))
    #expect(throws: RaftError.proposalDropped(.forwardingDisabled(leader: 1))) { try cluster[2].proposeConfChange(change) }
    #expect(lines.all == ["INFO 2 not forwarding to leader 1 at term 2; dropping proposal"])
    cluster[2].readIndex(context: [1])
    cluster[2].transferLeader(to: 3)
    try cluster.drain()
    #expect(cluster.inFlight.map(\.kind) == [.readIndex, .transferLeader])
    try cluster.settle()
    #expect(cluster.role(3) == .leader)
    // The new leader accepts local proposals.
    try cluster[3].proposeConfChange(change)
    try cluster.settle()
    #expect(cluster[1].status.config.learners.ids == [4])
  }

  @Test("Only payload bytes count as in flight, and a heartbeat response allows one empty append through a full window")
  func bytesInFlight() throws {
    var cluster = try Classic.led(2) {
      $0.sizePerMessageMax = 8
      $0.inflightBytesMax = 8
    }
    // No-ops and empty payloads count as zero bytes, so the byte limit does not apply to them.
    for _ in 0..<5 { try cluster[1].propose([]) }
    #expect(try cluster.outbox(.append).filter { !$0.entries.isEmpty }.count == 5)
    try cluster.settle()
    for _ in 0..<3 { try cluster[1].propose([1, 2, 3, 4]) }
    #expect(try cluster.outbox(.append).filter { !$0.entries.isEmpty }.count == 2)
    #expect(cluster[1].status.progress[2]?.inflights.isFull == true)
    cluster.inFlight = []
    try cluster.receive(.heartbeatResponse, from: 2, to: 1, term: 2)
    #expect(try cluster.outbox(.append).map(\.entries.count) == [0])
    cluster.inFlight = []
    // Acknowledging the first message makes room for one more.
    try cluster.receive(.appendResponse, from: 2, to: 1, term: 2) { $0.index = 8 }
    #expect(try cluster.outbox(.append).flatMap(\.entries).map(\.index) == [10])
  }

  @Test("Bootstrap commits one change per peer in term 1, in order and with its context") func initialMembers() throws {
    var node = try RawNode(config: Config.published(id: 3), storage: MemoryStorage())
    try node.bootstrap(peers: [Peer(id: 3, context: [7]), Peer(id: 300), Peer(id: 3)])
    #expect(node.basicStatus.softState == SoftState(leader: nil, role: .follower))
    let ready = node.ready()
    #expect(ready.hardState == HardState(term: 1, commit: 3) && ready.mustSync)
    #expect(ready.entries.map(\.term) == [1, 1, 1])
    // Each encoded configuration change includes its kind and node ID. Only the last has an ID of its own (rule D7).
    #expect(ready.entries.map(\.data) == [[0x10, 0, 0x18, 3, 0x22, 1, 7], [0x10, 0, 0x18, 0xac, 0x02], [0x08, 3, 0x10, 0, 0x18, 3]])
    try node.storage.write(ready.storageWrite)
    node.advance()
    #expect(node.ready().committedEntries == ready.entries)
    for entry in ready.entries { try node.applyConfChange(try #require(try entry.confChange())) }
    node.advance()
    #expect(node.status.config.voters.incoming.voters.ids == [3, 300] && !node.hasReady())
    try node.campaign()
    #expect(node.ready().messages.map(\.to) == [300])
  }

  @Test("A bootstrapped node cannot campaign until it has applied the initial changes") func campaignTooEarly()
    throws
  {
    var node = try RawNode(config: Config.published(id: 1), storage: MemoryStorage())
    try node.bootstrap(peers: [Peer(id: 1)])
    try node.campaign()
    #expect(node.basicStatus.softState.role == .follower, "the changes are committed but not applied")
  }

  @Test("The Node actor passes on reports and respects disabled forwarding") func actor() async throws {
    var config = Config.published(id: 2)
    config.disableProposalForwarding = true
    let snapshot = Snapshot(confState: ConfState(voters: [1, 2]), index: 1, term: 1)
    let storage = MemoryStorage(snapshot: snapshot, hardState: HardState(term: 1, commit: 1))
    let node = try Node.restart(config: config, storage: storage)
    try await node.step(Message(kind: .heartbeat, to: 2, from: 1, term: 2))
    await #expect(throws: RaftError.proposalDropped(.forwardingDisabled(leader: 1))) { try await node.propose([1]) }
    await #expect(throws: RaftError.proposalDropped(.forwardingDisabled(leader: 1))) {
      try await node.proposeConfChange(.v1(ConfChange(kind: .addNode, node: 3)))
    }
    try await node.campaign()
    try await node.step(Message(kind: .voteResponse, to: 2, from: 1, term: 3))
    var readies = node.readies.makeAsyncIterator()
    try await node.persist(try #require(try await readies.next()))
    await node.advance()
    #expect(await node.basicStatus.softState.role == .leader)
    // Node 1 rejects the first append, so the leader learns that node 1 is behind.
    try await node.step(Message(kind: .appendResponse, to: 2, from: 1, term: 3, index: 1, reject: true))
    #expect(await node.status.progress[1]?.state == .snapshot)
    await node.reportSnapshot(1, succeeded: false)
    #expect(await node.status.progress[1]?.state == .probe)
    await node.stop()
  }
}
