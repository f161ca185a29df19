import Raft
import RaftLessons
import Testing

@Suite("The tracks on random networks") struct RandomNetworkTests {
  @Test("With eager append, no proposer on any network waits longer than in classic Raft", arguments: [3, 4, 5, 7])
  func worstProposer(nodeCount: Int) throws {
    var ratios: [TrackMode: [Double]] = [:]
    for seed in UInt64(1)...UInt64(24 / nodeCount) {
      let plan = NetworkPlan.random(seed: seed, nodeCount: nodeCount)
      for row in TrackComparison.measure(plan.followers.map(TrackWorkload.node), plan: plan, lossPermille: 0, seeds: 1...1, rounds: 3) {
        let classic = try #require(row[.classic].millisecondsAtProposer)
        for mode in TrackMode.allCases {
          let own = try #require(row[mode].millisecondsAtProposer)
          #expect(row[mode].committedCount == 3)
          ratios[mode, default: []] += [own.mean / classic.mean, own.p99 / classic.p99]
        }
      }
    }
    for mode in [TrackMode.eager, .tuned] { #expect(ratios[mode]?.max() ?? .infinity <= 1, "\(mode)") }
    // The published Fast Raft protocol must be slower than classic Raft on some network, except with three nodes, where the votes of the
    // proposer and the leader already form a classic quorum. The tuned fast track must be faster on some network.
    #expect((ratios[.fast]?.max() ?? 0 > 1.05) == (nodeCount > 3))
    #expect(ratios[.tuned]?.min() ?? 1 < 1)
  }
}
