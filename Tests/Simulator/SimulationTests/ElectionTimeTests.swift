import Foundation
import Raft
import Runs
import Simulation
import TestSupport
import Testing

/// Measures how long an election takes once all faults have ended, to justify the liveness bound.
///
/// Too low a bound causes false alarms. With soak seed 105105, four nodes with three different logs needed eleven rounds and 120 ticks to
/// elect a leader, purely by bad luck.
@Suite("Election duration") struct ElectionTimeTests {
  /// The number of elections to measure for each case. Override it with, for example, `FASTRAFT_SEEDS=20000`.
  private static let trialCount = Seeds.requestedCount(formerName: "FASTRAFT_ELECTIONS") ?? 60

  /// Returns a leaderless cluster of four followers with etcd's default settings. If `differs` is true, each log has a different length,
  /// and only S1 and S2 can be elected. Otherwise the logs are identical.
  private func leaderless(seed: UInt64, fast: Bool, differs: Bool) throws -> Cluster {
    var run = Run(settings: ClusterSettings(nodeCount: 4, seed: seed, fastPath: fast))
    var lines = ["campaign 1", "settle", "fast off"]
    if differs {
      lines += ["isolate 4", "propose 1 a", "settle", "isolate 3", "propose 1 b", "deliver all MsgApp to 2", "drop all", "isolate 2"]
      lines += ["propose 1 c", "drop all"]
    }
    lines += ["crash all", "restart all", "heal"]
    for line in lines { try run.perform(line: line) }
    return run.cluster
  }

  /// Returns the number of ticks until a leader is elected, with instant message delivery.
  private func ticksUntilLeader(_ start: Cluster) -> Int {
    var cluster = start
    var ticks = 0
    while cluster.leader == nil {
      if let next = cluster.network.nextDeliverable {
        cluster.apply(.deliver(next.number))
      } else {
        cluster.apply(.tick(nil))
        ticks += 1
      }
    }
    return ticks
  }

  private func waits(fast: Bool, differs: Bool) throws -> [Int] {
    try (1...UInt64(Self.trialCount)).map { ticksUntilLeader(try leaderless(seed: $0, fast: fast, differs: differs)) }.sorted()
  }

  @Test("With worst-case logs half of the rounds fail on either track, so 12 timeouts are too few and 64 suffice")
  func worstLogs() throws {
    let bound = Settling.timeoutsWithoutProgressMax * ClusterSettings().electionTicks
    for fast in [false, true] {
      let waits = try waits(fast: fast, differs: true)
      let mean = Double(waits.reduce(0, +)) / Double(waits.count)
      // The expected mean follows from the length of an election round (11.4 ticks) and its failure rate (just over 50%). If 70% of the
      // rounds failed, the mean would be 38 ticks.
      #expect(mean > 17 && mean < 33)
      #expect(waits.last ?? 0 < bound)
    }
  }

  @Test("With equal logs nine rounds of ten succeed") func equalLogs() throws {
    let waits = try waits(fast: false, differs: false)
    #expect(waits[waits.count / 2] < 15)
    #expect(waits[waits.count * 9 / 10] < 30)
  }

  @Test("The liveness bound causes at most one false alarm in 10¹¹ elections") func bound() {
    // Derive the probability that an election round elects no leader. Each of four nodes picks one of ten timeouts, and only two nodes can
    // win. A round succeeds if one of those two times out before all other nodes. If two nodes time out together, they compete for the
    // other two votes and one may still win. This calculation counts every such tie as a failure, so it overestimates the failure rate.
    var alone = 0.0
    for timeout in 0..<10 {
      let later = Double(9 - timeout) / 10
      alone += 4 * 0.1 * later * later * later
    }
    let failure = 1 - alone / 2
    #expect(failure > 0.53 && failure < 0.61)
    // The number of 11.5-tick election rounds that fit within the time limit, reduced by 10% to allow for slow rounds.
    let rounds = Double(Settling.timeoutsWithoutProgressMax * 10) / 11.5 * 0.9
    #expect(pow(failure, rounds) < 1e-11)
  }
}
