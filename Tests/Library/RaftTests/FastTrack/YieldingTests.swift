import Raft
import Testing

@Suite("Yielding under contention") struct YieldingTests {
  private func cluster(_ count: Int = 5) throws -> TestCluster {
    var cluster = try TestCluster(count) { $0.rules.yieldsUnderContention = true }
    try cluster[1].campaign()
    try cluster.settle()
    return cluster
  }

  /// One letter for each of a node's proposals, in order: `c` if it took the classic track and `f` if it took the fast track.
  private func tracks(_ cluster: TestCluster, _ id: NodeID) -> String {
    cluster.decisions[Int(id) - 1].compactMap { decision in
      switch decision {
      case .classicProposed: "c"
      case .fastProposed(_, _, attempt: 1): "f"
      default: nil
      }
    }.joined()
  }

  @Test("A lone proposer switches to the fast track after one proposal") func alone() throws {
    var cluster = try cluster()
    for number in UInt8(1)...5 {
      try cluster[3].propose([number])
      try cluster.settle()
    }
    #expect(tracks(cluster, 3) == "cffff" && cluster.payloads(1) == [[1], [2], [3], [4], [5]])
  }

  @Test("A lone proposer also switches with many proposals outstanding, and none loses its index") func pipelined() throws {
    var cluster = try cluster()
    for number in UInt8(1)...60 {
      try cluster[3].propose([number])
      try cluster.hop()
    }
    try cluster.settle()
    #expect(cluster.payloads(1).count == 60 && tracks(cluster, 3).hasSuffix(String(repeating: "f", count: 50)))
    #expect(!cluster.outcomes[2].contains { if case .reproposed = $0 { true } else { false } })
  }

  @Test("Concurrent proposers all use the classic track, and the last one left returns to the fast track") func several() throws {
    var cluster = try cluster()
    for number in UInt8(1)...5 {
      for id in NodeID(2)...5 { try cluster[id].propose([number, UInt8(id.value)]) }
      try cluster.settle()
    }
    for id in NodeID(2)...5 { #expect(tracks(cluster, id) == "ccccc") }
    for number in UInt8(6)...8 {
      try cluster[2].propose([number])
      try cluster.settle()
    }
    #expect(tracks(cluster, 2) == "cccccc" + "ff" && cluster.payloads(1).count == 23)
  }

  @Test("L1: a proposer that loses an index retries with the leader only, and needs no tick") func loser() throws {
    var cluster = try cluster()
    for id in NodeID(2)...3 {
      try cluster[id].propose([UInt8(id.value)])
      try cluster.settle()
    }
    // Neither node has seen contention, so both now propose at the same index.
    for id in NodeID(2)...3 { try cluster[id].propose([9, UInt8(id.value)]) }
    var asked = 0
    try cluster.drain()
    while !cluster.inFlight.isEmpty {
      asked += cluster.inFlight.count { $0.kind == .fastProposal && !$0.context.isEmpty }
      #expect(cluster.inFlight.allSatisfy { $0.kind != .fastProposal || $0.context.isEmpty || $0.to == 1 })
      try cluster.hop()
    }
    #expect(asked == 1)
    #expect(cluster.payloads(1).count == 4 && Set(cluster.payloads(1)).count == 4)
    let reproposed = cluster.outcomes.joined().count { if case .reproposed = $0 { true } else { false } }
    #expect(reproposed == 1)
  }

  @Test("Each loss doubles the backoff, and each uncontended fast commit lowers it by one") func backoff() {
    var watch = ContentionDetector()
    #expect(watch.caution == 1)
    for _ in 0..<3 { watch.lose() }
    #expect(watch.caution == 8 && watch.quiet == 0)
    for _ in 0..<5 { watch.win(since: 0) }
    #expect(watch.caution == 3 && watch.quiet == 5)
  }
}
