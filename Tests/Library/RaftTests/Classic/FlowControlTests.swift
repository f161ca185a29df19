import Raft
import Testing

@Suite("Flow control") struct FlowControlTests {
  /// A two-node cluster in which node 1 replicates to node 2. Tests deliver the responses by hand.
  private func replicating(configure: (inout Config) -> Void) throws -> TestCluster {
    try Classic.led(2, configure: configure)
  }

  @Test("Appends are sent until the window is full, and each acknowledgement allows one more") func window() throws {
    var cluster = try replicating { $0.inflightMessagesMax = 3 }
    for number in UInt8(1)...5 {
      try cluster[1].propose([number])
      try cluster.drain()
    }
    #expect(cluster.inFlight.filter { $0.kind == .append }.map { $0.entries.map(\.index) } == [[3], [4], [5]])
    #expect(cluster[1].status.progress[2]?.isPaused == true)
    cluster.inFlight = []
    for acknowledged in LogIndex(3)...4 {
      try cluster.receive(.appendResponse, from: 2, to: 1, term: 2) { $0.index = acknowledged }
      let sent = try cluster.outbox(.append)
      // The first append after the commit carries all the queued entries.
      #expect(sent.flatMap { $0.entries.map(\.index) } == (acknowledged == 3 ? [6, 7] : []))
      cluster.inFlight = []
    }
  }

  @Test("An acknowledgement frees all earlier messages in the window") func freesUpTo() throws {
    var cluster = try replicating { $0.inflightMessagesMax = 3 }
    for number in UInt8(1)...3 {
      try cluster[1].propose([number])
      try cluster.drain()
    }
    try cluster.receive(.appendResponse, from: 2, to: 1, term: 2) { $0.index = 4 }
    #expect(cluster[1].status.progress[2]?.inflights.count == 1)
    // A duplicate acknowledgement does not free more of the in-flight window.
    try cluster.receive(.appendResponse, from: 2, to: 1, term: 2) { $0.index = 4 }
    #expect(cluster[1].status.progress[2]?.inflights.count == 1)
  }

  @Test("A heartbeat response allows one empty append even if the window is full") func heartbeat() throws {
    var cluster = try replicating { $0.inflightMessagesMax = 1 }
    try cluster[1].propose([1])
    try cluster[1].propose([2])
    try cluster.drain()
    cluster.inFlight = []
    for _ in 0..<3 {
      try cluster.receive(.heartbeatResponse, from: 2, to: 1, term: 2)
      let sent = try cluster.outbox(.append)
      #expect(sent.count == 1 && sent[0].entries.isEmpty && sent[0].index == 3)
      try cluster[1].propose([3])
      #expect(try cluster.outbox(.append).count == 1, "the window is still full")
      cluster.inFlight = []
    }
  }

  @Test("The window also has a byte limit, which the last message may exceed") func bytes() throws {
    var cluster = try replicating {
      $0.sizePerMessageMax = 20
      $0.inflightBytesMax = 25
    }
    for _ in 0..<4 {
      try cluster[1].propose(Array(repeating: 7, count: 10))
      try cluster.drain()
    }
    #expect(cluster.inFlight.filter { $0.kind == .append }.count == 3)
    #expect(cluster[1].status.progress[2]?.inflights.bytes == 30)
    cluster.inFlight = []
    try cluster.receive(.appendResponse, from: 2, to: 1, term: 2) { $0.index = 3 }
    #expect(try cluster.outbox(.append).flatMap(\.entries).map(\.index) == [6])
  }

  @Test("Only one probe is outstanding; a response to it or to a heartbeat allows the next") func probe() throws {
    var cluster = try replicating { _ in }
    cluster[1].reportUnreachable(2)
    #expect(cluster[1].status.progress[2]?.state == .probe)
    for number in UInt8(1)...3 { try cluster[1].propose([number]) }
    #expect(try cluster.outbox(.append).map(\.entries.count) == [1])
    cluster.inFlight = []
    try cluster.receive(.heartbeatResponse, from: 2, to: 1, term: 2)
    #expect(try cluster.outbox(.append).map(\.entries.count) == [3])
    cluster.inFlight = []
    try cluster.receive(.appendResponse, from: 2, to: 1, term: 2) { $0.index = 5 }
    #expect(cluster[1].status.progress[2]?.state == .replicate)
  }

  @Test("An append respects the size limit, but has at least one entry") func messageSize() throws {
    for (limit, counts) in [(0, [1, 1, 1, 1]), (40, [2, 2]), (1 << 20, [4])] as [(UInt64, [Int])] {
      var cluster = try replicating { $0.sizePerMessageMax = limit }
      cluster[1].reportUnreachable(2)
      // The first append is the probe.
      for number in UInt8(0)..<4 { try cluster[1].propose(Array(repeating: number, count: 10)) }
      try cluster.drain()
      cluster.inFlight = []
      cluster[1].reportUnreachable(2)
      try cluster.receive(.appendResponse, from: 2, to: 1, term: 2) { $0.index = 2 }
      #expect(try cluster.outbox(.append).map(\.entries.count) == counts, "limit \(limit)")
    }
  }
}
