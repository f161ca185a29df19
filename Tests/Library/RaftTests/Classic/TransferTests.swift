import Raft
import Testing

@Suite("Leadership transfer") struct TransferTests {
  @Test("An up-to-date transferee gets MsgTimeoutNow at once and becomes the leader") func upToDate() throws {
    var cluster = try Classic.led(3)
    cluster[1].transferLeader(to: 2)
    #expect(try cluster.outbox(.timeoutNow).map(\.to) == [2])
    try cluster.settle()
    #expect(cluster.role(2) == .leader && cluster.role(1) == .follower && cluster.leader(1) == 2)
  }

  @Test("A follower forwards the request, even if it is the transferee", arguments: [2, 3] as [NodeID])
  func throughFollower(_ asked: NodeID) throws {
    var cluster = try Classic.led(3)
    cluster[asked].transferLeader(to: 2)
    try cluster.settle()
    #expect(cluster.role(2) == .leader)
  }

  @Test("A transfer bypasses the lease and the pre-vote") func lease() throws {
    var cluster = try Classic.led(3) {
      $0.checkQuorum = true
      $0.preVote = true
    }
    cluster[1].transferLeader(to: 3)
    try cluster.hop()
    try cluster.hop()
    #expect(cluster.inFlight.contains { $0.kind == .vote } && !cluster.inFlight.contains { $0.kind == .preVote })
    try cluster.settle()
    #expect(cluster.role(3) == .leader)
  }

  @Test("A lagging transferee catches up first, by snapshot if necessary") func lagging() throws {
    for compacts in [false, true] {
      var cluster = try Classic.led(3)
      cluster.isolate(3)
      for number in UInt8(1)...3 { try cluster[1].propose([number]) }
      try cluster.settle()
      if compacts {
        try cluster[1].storage.createSnapshot(at: 5, confState: cluster[1].replica.tracker.confState, data: [])
        try cluster[1].storage.compact(to: 5)
      }
      cluster.isolate(nil)
      try cluster.tick()
      cluster[1].transferLeader(to: 3)
      try cluster.settle()
      #expect(cluster.role(3) == .leader && cluster.commit(3) == 6)
    }
  }

  @Test("A transfer to the leader itself, a learner or an unknown node does nothing") func invalidTransferee() throws {
    var cluster = try Classic.led(2, learners: 1)
    for target in [1, 3, 9] as [NodeID] {
      cluster[1].transferLeader(to: target)
      #expect(try cluster.outbox(.timeoutNow).isEmpty && cluster[1].basicStatus.leadTransferee == nil)
    }
    try cluster[1].propose([7])
    // A learner does not campaign even if it receives `MsgTimeoutNow`.
    try cluster.receive(.timeoutNow, from: 1, to: 3, term: 2)
    #expect(cluster.role(3) == .follower && cluster.term(3) == 2)
  }

  @Test("Proposals are dropped during a transfer, which is aborted after an election timeout") func timeout() throws {
    var cluster = try Classic.led(3)
    cluster.isolate(3)
    cluster[1].transferLeader(to: 3)
    #expect(throws: RaftError.proposalDropped(.transferUnderWay(to: 3))) { try cluster[1].propose([7]) }
    for _ in 0..<10 { cluster[1].tick() }
    #expect(cluster[1].basicStatus.leadTransferee == nil && cluster.role(1) == .leader)
    try cluster[1].propose([7])
  }

  @Test("A repeated request changes nothing, and a request for another node replaces the transfer") func again() throws {
    var cluster = try Classic.led(3)
    cluster.isolate(3)
    cluster[1].transferLeader(to: 3)
    for _ in 0..<5 { cluster[1].tick() }
    cluster[1].transferLeader(to: 3)
    for _ in 0..<5 { cluster[1].tick() }
    // The second request did not extend the timeout.
    #expect(cluster[1].basicStatus.leadTransferee == nil)
    cluster[1].transferLeader(to: 3)
    cluster[1].transferLeader(to: 2)
    try cluster.settle()
    #expect(cluster.role(2) == .leader)
  }

  @Test("A transfer to the leader itself aborts the one in progress") func abortedBySelfTransfer() throws {
    var cluster = try Classic.led(3)
    cluster.isolate(3)
    cluster[1].transferLeader(to: 3)
    cluster[1].transferLeader(to: 1)
    #expect(cluster[1].basicStatus.leadTransferee == nil)
    try cluster[1].propose([7])
  }

  @Test(
    "A higher term aborts the transfer, as does removing or demoting the transferee",
    arguments: [ConfChangeKind.removeNode, .addLearnerNode])
  func ended(_ kind: ConfChangeKind) throws {
    var cluster = try Classic.led(3)
    try cluster[1].proposeConfChange(.v1(ConfChange(kind: kind, node: 3)))
    cluster.isolate(3)
    cluster[1].transferLeader(to: 3)
    try cluster.settle()
    #expect(cluster[1].basicStatus.leadTransferee == nil && cluster.role(1) == .leader)

    cluster[1].transferLeader(to: 2)
    try cluster.receive(.appendResponse, from: 2, to: 1, term: 5)
    #expect(cluster.role(1) == .follower && cluster[1].basicStatus.leadTransferee == nil)
  }

  @Test("A removed node ignores MsgTimeoutNow") func removed() throws {
    var cluster = try Classic.led(3)
    try cluster[1].proposeConfChange(.v1(ConfChange(kind: .removeNode, node: 3)))
    try cluster.settle()
    try cluster.receive(.timeoutNow, from: 1, to: 3, term: 2)
    #expect(cluster.role(3) == .follower && cluster.term(3) == 2)
  }

  @Test("A follower that requests a transfer to itself replaces the current transferee") func second() throws {
    var cluster = try Classic.led(4)
    cluster.isolate(3)
    cluster[1].transferLeader(to: 3)
    cluster[4].transferLeader(to: 4)
    try cluster.settle()
    #expect(cluster.role(4) == .leader)
  }
}
