import Raft
import Testing

/// Node 1 leads with its no-op at index 2, and node 2 proposes.
@Suite("A proposer writes its value once (E6.5)") struct WriteOnceTests {
  private func elected(_ count: Int, mutants: BrokenRules = [], _ configure: (inout Config) -> Void = { _ in }) throws -> TestCluster {
    var cluster = try TestCluster(count, mutants: mutants) { config in
      config = .recommended(id: config.id)
      config.checkQuorum = false
      config.preVote = false
      configure(&config)
    }
    try cluster[1].campaign()
    try cluster.settle()
    return cluster
  }

  private func storesSlot(_ cluster: TestCluster) throws -> Bool {
    var cluster = cluster
    guard case .fast = try cluster[2].propose([7]) else { throw RaftError.malformedMessage("the proposal was not fast") }
    try cluster.drain()
    return !cluster[2].storage.slots.isEmpty
  }

  @Test("It stores a slot only if the others are no fast quorum", arguments: [2, 3, 4, 5, 7])
  func slot(count: Int) throws {
    #expect(try storesSlot(elected(count) { $0.rules.yieldsUnderContention = false }) == (count <= 3))
  }

  @Test("It stores one without direct commits, and with the rules of 0.11") func exceptions() throws {
    var suspended = try elected(5)
    suspended[2].directCommitsSuspended = true
    #expect(try storesSlot(suspended))
    #expect(try storesSlot(elected(5) { $0.rules.legacy = Legacy(release: .release11) }))
  }

  @Test("A resent proposal is stored, so that the leader can do without another vote") func resent() throws {
    var cluster = try elected(5)
    cluster.isLost = { $0.kind == .fastProposal }
    try cluster[2].propose([7])
    try cluster.tick(cluster[2].replica.config.rules.fastRetransmitTicks)
    #expect(cluster[2].storage.slots.map(\.data) == [[7]])
  }

  @Test("Its acknowledgement completes the fast quorum, but only once it is written") func ownAcknowledgement() throws {
    var cluster = try elected(5)
    cluster.isLost = { $0.to == 5 }
    try cluster[2].propose([7])
    try cluster.settle(hopsMax: 1)
    for message in cluster.inFlight where message.to == 2 { try cluster[2].step(message) }
    #expect(cluster[2].replica.log.lastIndex == 3 && cluster[2].replica.log.knownCommit == 2)
    try cluster.drain()
    #expect(cluster.payloads(2) == [[7]])
  }

  /// Loses every message of these nodes, and lets a candidate campaign. Returns what it then has at index 3.
  private func recovered(in cluster: inout TestCluster, by candidate: NodeID, without down: [NodeID]) throws -> [UInt8]? {
    cluster.inFlight = []
    cluster.isLost = { down.contains($0.to) || down.contains($0.from) }
    try cluster[candidate].campaign()
    try cluster.settle()
    try #require(cluster[candidate].replica.role == .leader)
    return cluster[candidate].replica.log.entry(at: 3)?.data
  }

  @Test("With a slot that is not written, a rival's proposal draws a vote that a crash takes back", arguments: [false, true])
  func unwrittenSlot(isBroken: Bool) throws {
    var cluster = try elected(4, mutants: isBroken ? [.ownSlotUnwritten] : [])
    cluster.isLost = { $0.kind == .append || $0.kind == .fastProposal && ($0.to == 4 || $0.from == 4 && $0.to != 2) }
    try cluster[2].propose([7])
    try cluster[4].propose([8])
    try cluster.settle()
    let isCommitted = cluster.payloads(1) == [[7]]
    try cluster.restart(1)
    let isLost = try recovered(in: &cluster, by: 4, without: [1]) != [7]
    #expect((isCommitted && isLost) == isBroken)
  }

  @Test("A proposer that has both voted and acknowledged counts once", arguments: [false, true])
  func countedOnce(isBroken: Bool) throws {
    var cluster = try elected(5, mutants: isBroken ? [.proposerCountedTwice] : [])
    cluster.isLost = { $0.kind == .fastProposal }
    try cluster[2].propose([7])
    try cluster.settle()
    cluster.isLost = { $0.to > 3 || $0.kind == .append && $0.to == 3 }
    for _ in 0..<cluster[2].replica.config.rules.fastRetransmitTicks { cluster[2].tick() }
    try cluster.settle()
    let isCommitted = cluster.payloads(2) == [[7]]
    #expect(try recovered(in: &cluster, by: 5, without: [1, 2]) != [7])
    #expect(isCommitted == isBroken)
  }
}
