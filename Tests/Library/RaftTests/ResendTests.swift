import Raft
import Testing

/// Node 1 leads two nodes, and each append holds one entry.
@Suite("Late responses do not multiply appends") struct ResendTests {
  private static let entryCount: Int = 60

  private func cluster(isFast: Bool = false, avoidsDelays: Bool, mutants: BrokenRules = []) throws -> TestCluster {
    var cluster = try TestCluster(2, fast: isFast, mutants: mutants) { config in
      config.sizePerMessageMax = 0
      config.rules.avoidsDelays = avoidsDelays
    }
    try cluster[1].campaign()
    try cluster.settle()
    for number in 0..<Self.entryCount { try cluster[1].propose([UInt8(number)]) }
    try cluster.drain()
    return cluster
  }

  /// The follower gets the appends in the order 2, 1, 3, 2, 4, 3 and so on. Its disk holds back the responses, in which rejections and
  /// acknowledgements alternate. Returns how many appends with entries follow.
  private func appendCountAfterBacklog(_ cluster: TestCluster) throws -> Int {
    var cluster = cluster
    let appends = cluster.inFlight
    cluster.inFlight = zip(appends.dropFirst(), appends).flatMap { [$0, $1] }
    var count = 0
    cluster.onReady = { count += $1.messages.count { $0.kind == .append && !$0.entries.isEmpty } }
    try cluster.settle()
    #expect(cluster.inFlight.isEmpty && cluster.payloads(2).count == Self.entryCount)
    return count
  }

  @Test("A backlog of responses costs a few appends for each entry, instead of a window", arguments: [false, true])
  func backlog(isFast: Bool) throws {
    let countMax = 3 * Self.entryCount
    #expect(try appendCountAfterBacklog(cluster(isFast: isFast, avoidsDelays: true)) <= countMax)
    #expect(try appendCountAfterBacklog(cluster(isFast: isFast, avoidsDelays: false)) > 5 * countMax)
    #expect(try appendCountAfterBacklog(cluster(isFast: isFast, avoidsDelays: true, mutants: [.wholeWindowResent])) > 5 * countMax)
  }

  @Test("After a loss, the leader resends twice as much in each round trip", arguments: [false, true])
  func doubling(isReported: Bool) throws {
    var cluster = try cluster(avoidsDelays: true)
    cluster.inFlight.removeFirst()
    if isReported { cluster[1].reportUnreachable(2) }
    cluster[1].tick()
    var counts: [Int] = []
    while !cluster.inFlight.isEmpty {
      try cluster.hop()
      counts.append(cluster.inFlight.count { !$0.entries.isEmpty })
    }
    let bursts = counts.filter { $0 > 0 }
    #expect(bursts.first ?? 0 <= 2 && bursts.count <= 8, "\(bursts)")
    #expect(cluster.payloads(2).count == Self.entryCount)
  }
}
