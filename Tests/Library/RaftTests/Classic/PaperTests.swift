import Raft
import Testing

/// Checks the leader and follower rules in sections 5.2 to 5.4 of the Raft paper.
@Suite("The Raft paper's rules") struct PaperTests {
  private func entries(_ terms: [Term], after index: LogIndex = 1) -> [Entry] {
    terms.enumerated().map { Entry(term: $1, index: index + 1 + LogIndex($0)) }
  }

  /// Builds a cluster whose logs have the given terms from index 2 on, after a snapshot at index 1, term 1.
  private func cluster(_ logs: [[Term]], term: Term) throws -> TestCluster {
    var cluster = try TestCluster(0)
    let voters = (1...logs.count).map { NodeID($0) }
    for (position, log) in logs.enumerated() {
      let snapshot = Snapshot(confState: ConfState(voters: voters), index: 1, term: 1)
      var storage = MemoryStorage(snapshot: snapshot, hardState: HardState(term: term, commit: 1))
      try storage.append(entries(log))
      try cluster.add(Config.published(id: voters[position]), storage: storage)
    }
    return cluster
  }

  @Test(
    "A majority of votes decides an election",
    arguments: [
      (1, [], .leader), (3, [true], .leader), (3, [true, true], .leader), (5, [true, true], .leader), (5, [true, true, true], .leader),
      (3, [false, false], .follower), (5, [false, false, false], .follower), (5, [false, false, false, false], .follower),
      (3, [], .candidate), (5, [true], .candidate), (5, [true, false], .candidate), (5, [false, false], .candidate),
    ] as [(Int, [Bool], Role)])
  func elections(count: Int, votes: [Bool], outcome: Role) throws {
    var cluster = try Classic.unled(count)
    try cluster[1].campaign()
    try cluster.drain()
    for (position, granted) in votes.enumerated() {
      try? cluster.receive(.voteResponse, from: NodeID(position + 2), to: 1, term: 2) { $0.reject = !granted }
    }
    #expect(cluster.role(1) == outcome && cluster.term(1) == 2)
  }

  @Test("Entries of earlier terms commit only together with an entry of the leader's term", arguments: [2, 3, 4] as [LogIndex])
  func ownTermOnly(_ acknowledged: LogIndex) throws {
    // Node 1 leads term 3. Entry 2 is from term 1, entry 3 is from term 2, and entry 4 is the no-op.
    var cluster = try cluster([[1, 2], [], []], term: 2)
    cluster.isLost = { $0.kind == .append }
    try cluster[1].campaign()
    try cluster.settle()
    #expect(cluster.role(1) == .leader && cluster.term(1) == 3)
    try cluster.receive(.appendResponse, from: 2, to: 1, term: 3) { $0.index = acknowledged }
    try cluster.drain()
    #expect(cluster.commit(1) == (acknowledged == 4 ? 4 : 1))
  }

  @Test("An entry commits once a majority has acknowledged it")
  func acknowledgements() throws {
    for (count, acknowledgers) in [(3, 1), (3, 2), (5, 1), (5, 2), (5, 4)] {
      var cluster = try Classic.led(count)
      cluster.isLost = { $0.kind == .appendResponse && $0.from > NodeID(1 + acknowledgers) && $0.from != $0.to }
      try cluster[1].propose([7])
      try cluster.settle()
      #expect(cluster.payloads(1) == (acknowledgers >= count / 2 ? [[7]] : []), "\(acknowledgers) of \(count)")
    }
  }

  @Test(
    "A follower accepts an append whose previous entry matches, and rejects others with a hint",
    arguments: [
      ((1, 1), nil), ((1, 2), nil), ((2, 3), nil), ((1, 3), (1, 2)), ((2, 4), (2, 3)), ((1, 9), (1, 2)),
    ] as [((Term, LogIndex), (Term, LogIndex)?)])
  func consistencyCheck(previous: (Term, LogIndex), hint: (Term, LogIndex)?) throws {
    var cluster = try cluster([[1, 2], []], term: 2)
    try cluster.receive(.append, from: 2, to: 1, term: 3) {
      $0.logTerm = previous.0
      $0.index = previous.1
    }
    let answer = try #require(try cluster.outbox(.appendResponse).last)
    #expect(answer.reject == (hint != nil) && answer.index == previous.1)
    #expect(answer.rejectHint == hint?.1 ?? 0 && answer.logTerm == hint?.0 ?? 0)
  }

  @Test(
    "A follower truncates its log only at the first conflict",
    arguments: [
      (3, [3], [1, 2, 3]), (2, [3, 4], [1, 3, 4]), (1, [1], [1, 2]), (1, [3], [3]), (1, [1, 2], [1, 2]), (1, [1, 2, 3], [1, 2, 3]),
    ] as [(LogIndex, [Term], [Term])])
  func appends(previous: LogIndex, sent: [Term], log: [Term]) throws {
    var cluster = try cluster([[1, 2], []], term: 2)
    let previousTerm = cluster[1].replica.log.termOrZero(at: previous)
    try cluster.receive(.append, from: 2, to: 1, term: 4) {
      $0.logTerm = previousTerm
      $0.index = previous
      $0.entries = entries(sent, after: previous)
    }
    try cluster.drain()
    #expect(cluster[1].replica.log.allEntries.map(\.term) == log)
    #expect(try cluster[1].storage.entries(from: 2, to: cluster[1].storage.lastIndex() + 1, sizeInBytesMax: .max).map(\.term) == log)
  }

  @Test(
    "Any follower's log converges to the leader's",
    arguments: [
      [1, 1, 1, 4, 4, 5, 5, 6, 6], [1, 1, 1, 4], [1, 1, 1, 4, 4, 5, 5, 6, 6, 6, 6], [1, 1, 1, 4, 4, 5, 5, 6, 6, 6, 7, 7],
      [1, 1, 1, 4, 4, 4, 4], [1, 1, 1, 2, 2, 2, 3, 3, 3, 3, 3], [],
    ] as [[Term]])
  func convergence(_ follower: [Term]) throws {
    let leader: [Term] = [1, 1, 1, 4, 4, 5, 5, 6, 6, 6]
    // Node 3 has the same log as node 1, so node 1 wins the election regardless of how node 2 votes.
    var cluster = try cluster([leader, follower, leader], term: 8)
    try cluster[1].campaign()
    try cluster.settle()
    try cluster[1].propose([7])
    try cluster.settle()
    #expect(cluster.role(1) == .leader && cluster.payloads(2) == [[7]])
    #expect(cluster[2].replica.log.allEntries == cluster[1].replica.log.allEntries)
  }

  @Test("A heartbeat's commit index is capped at the follower's match index")
  func heartbeats() throws {
    var cluster = try Classic.led(3)
    cluster.isolate(3)
    try cluster[1].propose([7])
    try cluster.settle()
    cluster[1].tick()
    let heartbeats = try cluster.outbox(.heartbeat)
    #expect(heartbeats.map(\.to) == [2, 3] && heartbeats.map(\.commit) == [3, 2])
  }
}
