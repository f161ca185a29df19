import Raft
import Testing

@Suite("Linearizable reads on the classic track") struct ReadTests {
  @Test("The leader returns its commit index once a quorum has acknowledged its heartbeat") func safe() throws {
    var cluster = try Classic.led(3)
    cluster[1].readIndex(context: [7])
    try cluster.drain()
    #expect(cluster.readStates[0].isEmpty && cluster.inFlight.map(\.kind) == [.heartbeat, .heartbeat])
    try cluster.settle()
    #expect(cluster.readStates[0] == [ReadState(index: 2, requestContext: [7])])
  }

  @Test("A removed leader confirms a read with the remaining voter, unless answersReadsOfLoneVoterAtOnce is set", arguments: [false, true])
  func removed(asEtcd: Bool) throws {
    var cluster = try Classic.led(2) { $0.rules.legacy.etcd.answersReadsOfLoneVoterAtOnce = asEtcd }
    try cluster[1].proposeConfChange(.v1(ConfChange(kind: .removeNode, node: 1)))
    try cluster.settle()
    cluster[1].readIndex(context: [7])
    try cluster.drain()
    #expect(cluster.readStates[0].count == (asEtcd ? 1 : 0))
    try cluster.settle()
    #expect(cluster.readStates[0].count == 1)
  }

  @Test("A follower forwards a read to the leader, and drops it if there is none") func forwarded() throws {
    var cluster = try Classic.led(3)
    cluster[3].readIndex(context: [8])
    let requests = try cluster.outbox(.readIndex)
    #expect(requests.map(\.to) == [1] && requests[0].term == 0)
    try cluster.settle()
    #expect(cluster.readStates[2] == [ReadState(index: 2, requestContext: [8])])

    var leaderless = try Classic.unled(3)
    leaderless[2].readIndex(context: [8])
    try leaderless[3].campaign()
    leaderless[3].readIndex(context: [8])
    #expect(try leaderless.outbox(.readIndex).isEmpty)
  }

  @Test("A response without exactly one request context is ignored") func malformedResponse() throws {
    var cluster = try Classic.led(3)
    for count in [0, 2] {
      try cluster.receive(.readIndexResponse, from: 1, to: 2, term: 2) {
        $0.index = 2
        $0.entries = (0..<count).map { _ in Entry(data: [1]) }
      }
    }
    try cluster.drain()
    #expect(cluster.readStates[1].isEmpty)
  }

  @Test("Reads wait until an entry of the leader's term is committed") func postponed() throws {
    var cluster = try Classic.unled(3)
    cluster.isLost = { $0.kind == .appendResponse }
    try cluster[1].campaign()
    try cluster.settle()
    #expect(cluster.role(1) == .leader && cluster.commit(1) == 1)
    cluster[1].readIndex(context: [1])
    cluster[2].readIndex(context: [2])
    try cluster.settle()
    #expect(cluster.readStates.allSatisfy { $0.isEmpty })
    cluster.isLost = { _ in false }
    try cluster.tick()
    #expect(cluster.readStates[0] == [ReadState(index: 2, requestContext: [1])])
    #expect(cluster.readStates[1] == [ReadState(index: 2, requestContext: [2])])
  }

  @Test("Pending reads are dropped when the leader steps down") func steppedDown() throws {
    var cluster = try Classic.led(3)
    cluster.isolate(1)
    cluster[1].readIndex(context: [1])
    try cluster.settle()
    try cluster[2].campaign()
    try cluster.settle()
    cluster.isolate(nil)
    for _ in 0..<2 { try cluster.tick() }
    #expect(cluster.role(1) == .follower && cluster.readStates[0].isEmpty)
  }

  @Test("One confirmation completes all earlier reads, even if their heartbeats were lost") func laterConfirmation() throws {
    var cluster = try Classic.led(3)
    cluster.isLost = { $0.kind == .heartbeat }
    for number in UInt8(1)...3 {
      cluster[1].readIndex(context: [number])
      try cluster.settle()
    }
    #expect(cluster.readStates[0].isEmpty)
    cluster.isLost = { _ in false }
    try cluster.tick()
    #expect(cluster.readStates[0].map(\.requestContext) == [[1], [2], [3]])
  }

  @Test("Unsolicited heartbeat responses confirm nothing") func unsolicitedResponses() throws {
    var cluster = try Classic.led(3)
    cluster.isLost = { _ in true }
    cluster[1].readIndex(context: [1])
    try cluster.settle()
    for context in [[], [0, 0, 0, 0, 0, 0, 0, 9], [1], Array(repeating: UInt8.max, count: 8)] as [[UInt8]] {
      try cluster.receive(.heartbeatResponse, from: 2, to: 1, term: 2) { $0.context = context }
    }
    // The leader already counts itself towards the read quorum, so a heartbeat response from itself adds nothing.
    try cluster.receive(.heartbeatResponse, from: 1, to: 1, term: 2) { $0.context = [0, 0, 0, 0, 0, 0, 0, 1] }
    try cluster.drain()
    #expect(cluster.readStates[0].isEmpty)
  }

  @Test("A learner's response does not count towards the quorum") func learner() throws {
    var cluster = try Classic.led(3, learners: 1)
    cluster.isLost = { $0.from == 2 || $0.from == 3 }
    cluster[1].readIndex(context: [1])
    try cluster.settle()
    #expect(cluster.readStates[0].isEmpty)
  }

  @Test("Lease-based reads need no heartbeats") func lease() throws {
    var cluster = try Classic.led(3) {
      $0.checkQuorum = true
      $0.readOnlyOption = .leaseBased
    }
    cluster[1].readIndex(context: [1])
    #expect(try cluster.outbox(.heartbeat).isEmpty)
    #expect(cluster.readStates[0] == [ReadState(index: 2, requestContext: [1])])
    cluster[2].readIndex(context: [2])
    try cluster.settle()
    #expect(cluster.readStates[1] == [ReadState(index: 2, requestContext: [2])])
  }

  @Test("A single voter answers reads at once, including those of its learners") func single() throws {
    var cluster = try Classic.led(1, learners: 1)
    cluster[1].readIndex(context: [1])
    cluster[2].readIndex(context: [2])
    try cluster.settle()
    #expect(cluster.readStates == [[ReadState(index: 2, requestContext: [1])], [ReadState(index: 2, requestContext: [2])]])
  }
}
