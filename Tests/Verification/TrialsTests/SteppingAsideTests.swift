import Raft
import Runs
import Simulation
import TestSupport
import Testing
import Trials

@Suite("E12: stepping aside") struct SteppingAsideTests {
  /// Nodes at one site are 0.25 ms apart, and others 30 ms. The clients are at S1's site.
  private func writes(sites: [Int], sync: UInt64, downCount: Int = 0) -> TimedWrites {
    let places = sites.enumerated().flatMap { Array(repeating: $0.offset, count: $0.element) }
    var network = ClusterSettings(nodeCount: places.count)
    network.latencyMatrix = places.indices.map { from in places.indices.map { from == $0 ? 0 : places[from] == places[$0] ? 250 : 30_000 } }
    network.tickMicroseconds = sites.count > 1 ? 100_000 : 10_000
    var writes = TimedWrites(network: network, seed: 1, load: sites.count > 1 ? 0.2 : 0.01)
    writes.syncMicroseconds = sync
    writes.downCount = downCount
    writes.crashesUnderLeader = true
    return writes
  }

  @Test(
    "Where the fast track cannot win, the mean wait is near classic Raft's at first, and then below it",
    arguments: Sample.take(2, of: [([3], 5_000, 0), ([5], 2_000, 2), ([3], 2_000, 0), ([3, 2], 2_000, 0), ([4, 3], 5_000, 0)]))
  func cannotWin(sites: [Int], sync: UInt64, downCount: Int) {
    var writes = writes(sites: sites, sync: sync, downCount: downCount)
    let writerCount = sites.reduce(0, +) - 1 - downCount
    writes.count = 300 * writerCount
    let (own, classic) = (writes.waits(.recommended), writes.waits(.classic))
    let (first, last) = (10 * writerCount, 100 * writerCount)
    #expect(WaitRatios(Array(own.prefix(first)), classic: Array(classic.prefix(first))).mean <= 1.05)
    #expect(WaitRatios(own.suffix(last), classic: classic.suffix(last)).mean <= (sites == [4, 3] ? 0.985 : 0.97))
  }

  @Test("Where it can, a node stays on it", arguments: [(3, UInt64(0), 0.51), (5, 0, 0.51), (5, 2_000, 0.86), (5, 5_000, 0.94)])
  func wins(nodeCount: Int, sync: UInt64, ratioMax: Double) {
    var writes = writes(sites: [nodeCount], sync: sync)
    writes = TimedWrites(network: writes.network, seed: 1, load: 0.002)
    writes.syncMicroseconds = sync
    #expect(WaitRatios(writes.waits(.recommended), classic: writes.waits(.classic)).mean <= ratioMax)
  }

  private func fallBacks(nodeCount: Int, rules: Release = .current, _ lines: [String]) throws -> [[FallBack.Cause]] {
    var settings = ClusterSettings(nodeCount: nodeCount)
    settings.adoptRecommended()
    settings.rules = rules
    var run = Run(settings: settings)
    for line in ["campaign 1", "settle"] + lines { try run.perform(line: line) }
    return run.cluster.requestHistory.records.map { $0.fallBacks.map(\.cause) }
  }

  @Test("With two or three voters, a node goes through the leader from its first write", arguments: 2...4) func fewVoters(count: Int) throws
  {
    #expect(try fallBacks(nodeCount: count, ["propose 2 x", "settle"]) == [count <= 3 ? [.steppedAside(.fewVoters)] : []])
  }

  @Test("A transfer of the leadership during a write is no reason", arguments: [Release.release13, .current]) func transfer(rules: Release)
    throws
  {
    let lines = ["transfer 3", "propose 2 x", "settle", "tick", "settle", "propose 2 y", "settle"]
    #expect(try fallBacks(nodeCount: 5, rules: rules, lines).last == (rules == .current ? [] : [.steppedAside(.acknowledgementsFirst)]))
  }

  @Test("A node tries again after 16 writes, then 32, and returns when the votes do") func attempts() throws {
    var run = Run(settings: try ScenarioSettings.parse("cluster nodes=5 recommended jitter=0", rules: .current))
    func fastWrites(among count: Int) throws -> [Int] {
      try (1...count).filter { _ in
        try run.perform(line: "propose 2 x")
        let isFast = run.cluster.network.messages.contains { $0.message.kind == .fastProposal && $0.message.to == 1 }
        try run.perform(line: "settle")
        return isFast
      }
    }
    for line in ["campaign 1", "settle", "crash 4 5"] { try run.perform(line: line) }
    #expect(try fastWrites(among: 60) == [1, 18, 51])
    #expect(run.cluster.requestHistory.records[1].fallBacks.map(\.cause) == [.steppedAside(.acknowledgementsFirst)])
    for line in ["restart 4 5", "settle"] { try run.perform(line: line) }
    #expect(try fastWrites(among: 60) == Array(56...60))
  }
}
