import Raft
import Simulation
import TestSupport
import Testing

@testable import Races

@Suite("The tracks on random networks") struct RandomNetworkTests {
  @Test("With eager append, no proposer on any network waits longer than in classic Raft", arguments: Sample.take(2, of: [3, 4, 5, 7]))
  func worstProposer(nodeCount: Int) throws {
    var ratios: [ComparedMode: [Double]] = [:]
    for seed in UInt64(1)...UInt64(24 / nodeCount) {
      let plan = NetworkPlan.random(seed: seed, nodeCount: nodeCount)
      for row in TrackComparison.measure(plan.followers.map(TrackWorkload.node), plan: plan, lossPermille: 0, seeds: 1...1, rounds: 3) {
        let classic = try #require(row[.classic].millisecondsAtProposer)
        for mode in ComparedMode.indirect {
          let own = try #require(row[mode].millisecondsAtProposer)
          #expect(row[mode].committedCount == 3)
          ratios[mode, default: []] += [own.mean / classic.mean, own.p99 / classic.p99]
        }
      }
    }
    for mode in [ComparedMode.eager, .tuned] { #expect(ratios[mode]?.max() ?? .infinity <= 1, "\(mode)") }
    // The published Fast Raft protocol must be slower than classic Raft on some network, except with three nodes, where the votes of the
    // proposer and the leader already form a classic quorum. The tuned fast track must be faster on some network.
    #expect((ratios[.paper]?.max() ?? 0 > 1.05) == (nodeCount > 3))
    #expect(ratios[.tuned]?.min() ?? 1 < 1)
  }

  @Test("A tuned proposer that collides with a busy leader waits at most twice as long as in classic Raft", arguments: [3, 4, 5])
  func busyLeader(nodeCount: Int) {
    let rows = (UInt64(1)...2).map {
      TrackComparison.measure([.busy], plan: .random(seed: $0, nodeCount: nodeCount), lossPermille: 0, seeds: 1...1, rounds: 1)[0]
    }
    #expect(rows.allSatisfy { $0[.tuned].committedCount == nodeCount - 1 && $0[.classic].worstProposer == nil })
    let worst = rows.compactMap { $0[.tuned].worstProposer?.ratio }.max() ?? 0
    #expect(worst > 1.2 && worst <= 2)
  }
}

extension NetworkPlan {
  /// Returns a random network without jitter. Each direction of each link has its own latency, so a detour may beat the direct link.
  fileprivate static func random(seed: UInt64, nodeCount: Int) -> NetworkPlan {
    let microseconds: [[UInt64]] = (0..<UInt64(nodeCount)).map { from in
      (0..<UInt64(nodeCount)).map { to in from == to ? 0 : 100 + UInt64.drawn(seed: seed, ordinal: from, subject: to) % 100_000 }
    }
    return NetworkPlan(
      name: "random", title: "random network \(seed)", microseconds: microseconds, jitterMicroseconds: 0, tickMicroseconds: 400_000)
  }
}
