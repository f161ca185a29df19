import Raft
import Testing

@Suite("Proposals on the classic track") struct ProposalTests {
  @Test("A follower forwards a proposal to the leader") func forwarding() throws {
    var cluster = try Classic.led(3)
    try cluster[2].propose([7])
    let forwarded = try cluster.outbox(.propose)
    #expect(forwarded.map(\.to) == [1] && forwarded[0].term == 0 && forwarded[0].from == 2)
    try cluster.settle()
    #expect((NodeID(1)...3).allSatisfy { cluster.payloads($0) == [[7]] })
  }

  @Test("With forwarding disabled, followers drop proposals and the leader still accepts them") func forwardingDisabled() throws {
    var cluster = try Classic.led(3) { $0.disableProposalForwarding = true }
    #expect(throws: RaftError.proposalDropped(.forwardingDisabled(leader: 1))) { try cluster[2].propose([7]) }
    #expect(try cluster.outbox(.propose).isEmpty)
    try cluster[1].propose([8])
    try cluster.settle()
    #expect(cluster.payloads(2) == [[8]])
  }

  @Test("Followers and candidates drop proposals when there is no leader") func noLeader() throws {
    var cluster = try Classic.unled(3)
    #expect(throws: RaftError.proposalDropped(.noLeader)) { try cluster[2].propose([7]) }
    try cluster[2].campaign()
    #expect(throws: RaftError.proposalDropped(.noLeader)) { try cluster[2].propose([7]) }
    #expect(throws: RaftError.proposalDropped(.noLeader)) { try cluster[2].proposeConfChange(.v1(ConfChange(kind: .addNode, node: 9))) }
  }

  @Test("A removed leader drops proposals") func removedLeader() throws {
    var cluster = try Classic.led(3)
    try cluster[1].proposeConfChange(.v1(ConfChange(kind: .removeNode, node: 1)))
    try cluster.settle()
    #expect(cluster.role(1) == .leader)
    #expect(throws: RaftError.proposalDropped(.removed)) { try cluster[1].propose([7]) }
  }

  @Test("A batch gets consecutive indexes and is sent in one append") func batch() throws {
    var cluster = try Classic.led(3)
    try cluster[2].propose(batch: [[1], [2], [3]])
    try cluster.drain()
    try cluster.hop()
    #expect(cluster.inFlight.filter { $0.kind == .append && $0.to == 2 }.map { $0.entries.map(\.index) } == [[3, 4, 5]])
    try cluster.settle()
    #expect(cluster.payloads(3) == [[1], [2], [3]])
  }

  @Test("A proposal message without entries is rejected") func empty() throws {
    var cluster = try Classic.led(1)
    #expect(throws: RaftError.self) { try cluster[1].step(Message(kind: .propose, from: 1)) }
    #expect(cluster[1].replica.log.lastIndex == 2)
  }
}

@Suite("The limit on uncommitted entries") struct UncommittedSizeTests {
  /// A cluster whose leader, node 1, is partitioned and cannot commit.
  private func stuck(_ limit: UInt64) throws -> TestCluster {
    var cluster = try Classic.led(3) { $0.uncommittedEntriesSizeMax = limit }
    cluster.isolate(1)
    return cluster
  }

  @Test("Proposals beyond the limit are dropped until earlier ones are applied") func limit() throws {
    var cluster = try stuck(30)
    for _ in 0..<3 { try cluster[1].propose(Array(repeating: 7, count: 10)) }
    #expect(throws: RaftError.proposalDropped(.uncommittedTailFull(sizeInBytesMax: 30))) { try cluster[1].propose([8]) }
    try cluster.settle()
    cluster.isolate(nil)
    try cluster.tick()
    #expect(cluster.payloads(2).count == 3)
    try cluster[1].propose([8])
    try cluster.settle()
    #expect(cluster.payloads(2).last == [8])
  }

  @Test("Empty payloads are exempt, including the change that leaves a joint configuration") func emptyPayloads() throws {
    var cluster = try stuck(5)
    try cluster[1].propose([1, 2, 3, 4, 5])
    for _ in 0..<10 { try cluster[1].propose([]) }
    try cluster[1].proposeConfChange(.v2(ConfChangeV2()))
    #expect(cluster[1].replica.log.lastIndex == 14)
    #expect(throws: RaftError.proposalDropped(.uncommittedTailFull(sizeInBytesMax: 5))) { try cluster[1].propose([6]) }
  }

  @Test("One proposal may exceed the limit if nothing else is uncommitted") func oversized() throws {
    var cluster = try stuck(5)
    try cluster[1].propose(Array(repeating: 7, count: 1_000))
    #expect(throws: RaftError.proposalDropped(.uncommittedTailFull(sizeInBytesMax: 5))) { try cluster[1].propose([8]) }
  }

  @Test("A new leader starts counting from zero, and inherited entries don't reduce its count") func newLeader() throws {
    var cluster = try Classic.led(3) { $0.uncommittedEntriesSizeMax = 20 }
    cluster.isLost = { $0.kind == .appendResponse }
    for _ in 0..<2 { try cluster[1].propose(Array(repeating: 7, count: 10)) }
    try cluster.settle()
    cluster.isLost = { _ in false }
    try cluster[2].campaign()
    try cluster.settle()
    #expect(cluster.role(2) == .leader && cluster.payloads(2).count == 2)
    cluster.isolate(2)
    for _ in 0..<2 { try cluster[2].propose(Array(repeating: 8, count: 10)) }
    #expect(throws: RaftError.proposalDropped(.uncommittedTailFull(sizeInBytesMax: 20))) { try cluster[2].propose([9]) }
  }

  @Test("Zero means no limit") func unlimited() throws {
    var cluster = try stuck(0)
    for _ in 0..<100 { try cluster[1].propose(Array(repeating: 7, count: 1_000)) }
    #expect(cluster[1].replica.log.lastIndex == 102)
  }
}
