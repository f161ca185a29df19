import Raft
import Runs
import Simulation
import TestSupport
import Testing
import Trials

@Suite("Each write's wait, beside the same write in classic Raft") struct TimedWriteTests {
  private static let loads: [Double] = [0.02, 0.3, 1, 4, 0.1]
  private static let messageBytesMax: Int = 128

  /// Odd seeds have equal links. The others' links are neither symmetric nor the shortest paths.
  private func writes(seed: UInt64, nodeCount: Int) -> TimedWrites {
    var network = ClusterSettings(nodeCount: nodeCount)
    network.messageBytesMax = UInt64(Self.messageBytesMax)
    let randomness = Randomness(seed: seed)
    func latency(_ from: Int, _ to: Int) -> UInt64 {
      from == to ? 0 : 200 + randomness.draw(.differential, subject: UInt64(10 + from), ordinal: UInt64(to), below: 20_000)
    }
    if seed.isMultiple(of: 2) { network.latencyMatrix = (1...nodeCount).map { from in (1...nodeCount).map { latency(from, $0) } } }
    var writes = TimedWrites(network: network, seed: seed, load: Self.loads[Int(seed % 5)])
    writes.isLeaderBusy = seed % 4 >= 2
    writes.paddingByteCountMax = seed % 8 >= 4 ? Self.messageBytesMax : 0
    writes.count = 30
    return writes
  }

  private func ratios(_ writes: TimedWrites, _ mode: ComparedMode, without omitted: [OptionalSetting] = []) -> WaitRatios {
    WaitRatios(writes.waits(mode, without: omitted), classic: writes.waits(.classic))
  }

  private func loneWrite(latency: UInt64 = 10_000, nodeCount: Int = 5) -> TimedWrites {
    var network = ClusterSettings(nodeCount: nodeCount)
    network.latencyMicroseconds = latency
    var writes = TimedWrites(network: network, seed: 1, load: 0.001)
    writes.count = 1
    return writes
  }

  @Test("No write waits longer than in classic Raft, although some do without moves") func neverSlower() {
    var worstWithout: Double = 0
    for seed in Seeds.range(usual: 60, sample: 3) {
      let writes = writes(seed: seed, nodeCount: [3, 5, 7][Int(seed % 3)])
      let own = ratios(writes, .recommended)
      #expect(own.worst <= 1 && own.unansweredCount == 0, "seed \(seed)")
      worstWithout = max(worstWithout, ratios(writes, .recommended, without: [.moveLosers]).worst)
    }
    #expect(worstWithout > 1)
  }

  @Test("Nor does one after the leader's crash, although some do without avoid-delays", arguments: [1, 2])
  func afterFailover(downCount: Int) {
    var worstWithout: Double = 0
    for seed in Seeds.range(usual: 40, sample: 4) {
      var writes = writes(seed: seed, nodeCount: 5)
      writes.downCount = downCount
      let own = ratios(writes, .recommended)
      #expect(own.worst <= 1 && own.unansweredCount == 0, "seed \(seed)")
      worstWithout = max(worstWithout, ratios(writes, .recommended, without: [.avoidDelays]).worst)
    }
    #expect(worstWithout > 1)
  }

  @Test(
    "Nor does one among membership changes, transfers and crashes, unless the README excludes it",
    arguments: DisturbedWrites.Action.allCases)
  func disturbed(action: DisturbedWrites.Action) {
    // Seed 2 has a write that loses its index while a member is being added.
    for seed in Seeds.chosen(usual: 40, sample: [1, 2]) {
      let fast = DisturbedWrites(seed: seed, action: action, isFast: true)
      let classic = DisturbedWrites(seed: seed, action: action, isFast: false)
      #expect(fast.leader == classic.leader && classic.writes.count { $0.end != nil } > 20, "seed \(seed)")
      for (own, other) in zip(fast.writes, classic.writes) {
        // Classic Raft drops a write that finds no leader.
        guard let deadline = other.end, own.end ?? .max > deadline else { continue }
        let isExcluded = action == .transfer && fast.period.overlaps(other.start...deadline)
        #expect(isExcluded && own.end != nil, "seed \(seed), write at \(own.start)")
      }
    }
  }

  @Test("A lone write takes two of classic Raft's four delays while a fast quorum is up", arguments: [(0, 2), (1, 2), (2, 3)])
  func loneWrite(downCount: Int, delayCount: UInt64) {
    var writes = loneWrite()
    writes.downCount = downCount
    #expect(writes.waits(.recommended) == [delayCount * 10_000] && writes.waits(.classic) == [40_000])
  }

  @Test("A write waits for one sync of its proposer's disk", arguments: [3, 4, 5, 7])
  func syncs(nodeCount: Int) {
    let delay: UInt64 = 250
    let sync: UInt64 = 2_000
    var writes = loneWrite(latency: delay, nodeCount: nodeCount)
    writes.syncMicroseconds = sync
    #expect(writes.waits(.classic) == [4 * delay + sync])
    #expect(writes.waits(.recommended) == [2 * delay + sync])
    #expect(writes.waits(.directOnly) == [(nodeCount == 3 ? 2 : 3) * delay + sync])
  }

  @Test("With 10% loss, every write is answered, and five nodes wait little longer than in classic Raft") func loss() {
    let trials: [TimedWrites] = Seeds.range(usual: 80, sample: 2).map { seed in
      var writes = TimedWrites(network: ClusterSettings(nodeCount: 5), seed: seed, load: 0.3)
      writes.lossPercent = 10
      writes.syncMicroseconds = 2_000
      return writes
    }
    let ratios = WaitRatios(trials.flatMap { $0.waits(.recommended) }, classic: trials.flatMap { $0.waits(.classic) })
    #expect(ratios.unansweredCount == 0 && ratios.overall < 1.5)
  }

  @Test("A loop that blocks pays for the leader's sync and a follower's in turn") func blockingLoop() {
    var writes = loneWrite(latency: 250, nodeCount: 3)
    writes.syncMicroseconds = 2_000
    writes.blocksWhileSyncing = true
    #expect(writes.waits(.classic) == [4 * 250 + 2 * 2_000] && writes.waits(.recommended) == [2 * 250 + 2 * 2_000])
  }

  @Test("With a loop that blocks, the mean wait is within the manual's bound", arguments: [(3, 1.0), (5, 1.25)])
  func blockingLoops(nodeCount: Int, ratioMax: Double) {
    var worst = 0.0
    for sync: UInt64 in [500, 2_000, 5_000] {
      for load in [0.002, 0.02, 0.3, 4] {
        var network = ClusterSettings(nodeCount: nodeCount)
        network.latencyMicroseconds = 250
        let trials = Seeds.range(usual: 5, sample: 1).map { seed in
          var writes = TimedWrites(network: network, seed: seed, load: load)
          writes.syncMicroseconds = sync
          writes.blocksWhileSyncing = true
          return writes
        }
        let ratios = WaitRatios(trials.flatMap { $0.waits(.recommended) }, classic: trials.flatMap { $0.waits(.classic) })
        #expect(ratios.unansweredCount == 0)
        worst = max(worst, ratios.overall)
      }
    }
    #expect(worst <= ratioMax)
  }

  /// S3 has not yet heard the new leader's offer when it proposes.
  private static let collisionAfterTransfer = """
    cluster nodes=5 recommended jitter=0
    campaign 1
    settle
    transfer 2
    play until leader 2
    wait 20
    propose 2 x
    propose 3 y
    wait 40
    expect committed any y at 3
    """

  /// S3's vote for x arrives before x, so the leader puts a no-op before its own value, which fills an append.
  private static let largeValueAfterNoop = """
    cluster nodes=3 recommended yields off jitter=0 message=64 round-trips=200000,20000,20000
    campaign 1
    settle
    wait 1000
    propose 2 x
    wait 20
    propose 1 \(largeValue)
    wait 20
    expect committed any \(largeValue) at 1
    """

  private static let largeValue = String(repeating: "v", count: 64)

  /// Shrunk from the soak's seed 12005179. S5 cannot hear the leader, so it is a silent member, and would never get a refusal of its move.
  @Test("A write of a node that cannot hear the leader commits beside a silent member", arguments: [Release.release11, .current])
  func silentProposer(release: Release) throws {
    let text = """
      cluster nodes=5 recommended jitter=0 rules=\(release.name)
      campaign 1
      settle
      cut 1>5
      remove 5
      settle
      learner 5
      settle
      propose 5 x
      settle
      expect committed any x at 1
      """
    var runner = ScenarioRunner(scenario: try Scenario.parse(text, file: "silent", rules: .current), file: "silent")
    let isCommitted = if case .passed = runner.runToEnd() { true } else { false }
    #expect(isCommitted == (release == .current))
  }

  @Test("The write meets classic Raft's deadline only with avoid-delays", arguments: [collisionAfterTransfer, largeValueAfterNoop])
  func deadline(text: String) throws {
    func passes(_ change: (inout ClusterSettings) -> Void) throws -> Bool {
      var scenario = try Scenario.parse(text, file: "deadline", rules: .current)
      change(&scenario.settings)
      var runner = ScenarioRunner(scenario: scenario, file: "deadline")
      return if case .passed = runner.runToEnd() { true } else { false }
    }
    #expect(try passes { _ in })
    #expect(try passes { $0.fastPath = false })
    #expect(try !passes { $0.options[.avoidDelays] = false })
  }
}
