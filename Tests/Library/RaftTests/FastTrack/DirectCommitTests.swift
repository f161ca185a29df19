import Raft
import Testing

@Suite("Direct commits (E6)") struct DirectCommitTests {
  /// A cluster that node 1 leads, with its no-op committed at index 2.
  private func elected(_ count: Int, learners: Int = 0, _ configure: (inout Config) -> Void = { _ in }) throws -> TestCluster {
    var cluster = try TestCluster(count, learners: learners) {
      $0.rules.commitsDirectly = true
      configure(&$0)
    }
    try cluster[1].campaign()
    try cluster.settle()
    return cluster
  }

  /// The message delays until the proposer applies its value.
  private func delays(_ cluster: inout TestCluster, proposer: NodeID = 2) throws -> Int? {
    try cluster[proposer].propose([7])
    try cluster.drain()
    for count in 1...6 {
      try cluster.hop()
      if cluster.applied[Int(proposer) - 1].last?.data == [7] { return count }
    }
    return nil
  }

  @Test("Votes commit after two delays, and advance only the fast commit index", arguments: [4, 5, 7], [false, true])
  func votes(count: Int, isAsync: Bool) throws {
    var cluster = try elected(count) { $0.asyncStorageWrites = isAsync }
    #expect(try delays(&cluster) == 2)
    #expect(cluster[2].replica.log.fast == 3 && cluster[2].replica.log.committed == 2)
  }

  @Test("Acknowledgements commit after three delays, or two with three voters", arguments: [(3, 2), (5, 3), (7, 3)])
  func acknowledgements(count: Int, expected: Int) throws {
    var cluster = try elected(count)
    cluster[2].fastProposalsSuspended = true
    #expect(try delays(&cluster) == expected)
    #expect(cluster[2].replica.log.committed == 2)
  }

  @Test("With three voters, only the leader sends a copy") func threeVoters() throws {
    var cluster = try elected(3)
    var senders: [NodeID] = []
    cluster.onReady = { node, ready in senders += ready.messages.filter(\.isCopy).map { _ in node } }
    try cluster[2].propose([7])
    try cluster.settle()
    #expect(senders == [1])
  }

  @Test("A learner commits directly, and does not count itself") func learner() throws {
    var cluster = try elected(3, learners: 1)
    cluster[4].fastProposalsSuspended = true
    #expect(try delays(&cluster, proposer: 4) == 3)
  }

  @Test("The leader's commit index still arrives if copies are lost, suspended or unsupported") func fallBack() throws {
    var lossy = try elected(5)
    lossy.isLost = \.isCopy
    var suspended = try elected(5)
    suspended[2].directCommitsSuspended = true
    var olderLeader = try elected(5) { $0.rules.commitsDirectly = $0.id != 1 }
    #expect(try [delays(&lossy), delays(&suspended), delays(&olderLeader)] == [3, 3, 3])
  }

  @Test("The leader's append is not its acknowledgement") func leaderAcknowledges() throws {
    var cluster = try elected(3)
    cluster.isLost = { $0.isCopy || ($0.to == 1 && $0.kind != .fastProposal) }
    #expect(try delays(&cluster) == nil)
    #expect(cluster[2].replica.log.lastIndex == 3)
  }

  @Test("Votes and acknowledgements are not added together") func separateCounts() throws {
    var cluster = try elected(5)
    cluster.isLost = { $0.to > 3 || ($0.to == 3 && $0.kind == .append) }
    #expect(try delays(&cluster) == nil)
    #expect(cluster[2].replica.directAcknowledgements(of: 3).agreeing == [1, 2])
  }

  @Test("Votes commit nothing without the leader's entry") func needsEntry() throws {
    var cluster = try elected(5)
    cluster.isLost = { $0.to == 1 }
    #expect(try delays(&cluster) == nil)
    #expect(cluster[2].replica.log.knownCommit == 2 && cluster[2].replica.direct.evidence.votes.tally(at: 3)?.votes.count == 3)
    try cluster[3].campaign()
    try cluster.drain()
    try cluster.hop()
    #expect(cluster[2].replica.direct.evidence == DirectEvidence())
  }

  @Test("Votes commit in index order") func inOrder() throws {
    var cluster = try elected(5)
    cluster.isLost = { $0.kind == .append && $0.to != 2 }
    try cluster[1].propose([1])
    try cluster.settle()
    #expect(try delays(&cluster) == nil)
    let entry = try #require(cluster[2].replica.log.entry(at: 4))
    #expect(cluster[2].replica.directVotes(for: entry.content, at: 4).isReached)
  }

  @Test("Nothing is released behind a pending membership change") func closed() throws {
    var cluster = try elected(3, learners: 1)
    cluster.isLost = { $0.to == 1 && $0.kind == .appendResponse }
    try cluster[1].proposeConfChange(.v1(ConfChange(kind: .addNode, node: 4)))
    try cluster.settle()
    #expect(try delays(&cluster) == nil)
    #expect(cluster[1].replica.log.lastIndex == 4 && cluster[1].replica.leadership?.direct.released == 0)
  }

  @Test("A read waits until the leader knows of a direct commit", arguments: [ReadOnlyOption.safe, .leaseBased])
  func heldRead(option: ReadOnlyOption) throws {
    var cluster = try elected(3) {
      $0.checkQuorum = true
      $0.readOnlyOption = option
    }
    cluster.isLost = { $0.to == 1 && ($0.kind == .appendResponse || $0.kind == .fastVote) }
    #expect(try delays(&cluster) == 2)
    cluster[3].readIndex(context: [1])
    try cluster.settle()
    #expect(cluster.readStates[2].isEmpty)
    cluster.isLost = { _ in false }
    try cluster.tick()
    #expect(cluster.readStates[2].map(\.index) == [3])
  }

  @Test("A merged append has the highest release and every waiting follower") func merged() throws {
    var cluster = try elected(5) { $0.rules.mergesMessages = true }
    for node in [2, 3] as [NodeID] {
      cluster[node].fastProposalsSuspended = true
      try cluster[node].propose([1])
    }
    try cluster.drain()
    try cluster.hop()
    #expect(cluster.inFlight.filter { $0.to == 4 }.map(\.release) == [DirectRelease(index: 4, waiting: [2, 3])])
  }

  @Test("The setting does nothing without the fast track") func classic() throws {
    var cluster = try elected(5) { $0.enableFastPath = false }
    #expect(try delays(&cluster) == 4)
  }
}
