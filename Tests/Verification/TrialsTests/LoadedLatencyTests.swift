import Raft
import Simulation
import TestSupport
import Testing

@Suite("Latency under load, without faults or jitter") struct LoadedLatencyTests {
  /// Makes 60 proposals at random nodes and times on a random network, and returns each proposer's longest wait in microseconds until it
  /// learns of a commit.
  private func longestWaits(seed: UInt64, isFast: Bool) -> [NodeID: UInt64] {
    let randomness = Randomness(seed: seed)
    func draw(_ subject: Int, _ ordinal: Int, below bound: Int) -> Int {
      Int(randomness.draw(.differential, subject: UInt64(subject), ordinal: UInt64(ordinal), below: UInt64(bound)))
    }
    let nodeCount = 3 + draw(0, 0, below: 3)
    var settings = ClusterSettings(nodeCount: nodeCount, seed: seed, fastPath: isFast)
    settings.latencyMatrix = (1...nodeCount).map { from in
      (1...nodeCount).map { to in from == to ? 0 : UInt64(100 << draw(from, to, below: 10)) }
    }
    (settings.jitterMicroseconds, settings.tickMicroseconds) = (0, 50_000)
    if isFast { (settings.options, settings.yieldsUnderContention, settings.startsUncontended) = (.tuned, seed % 2 == 0, true) }
    var cluster = Cluster(settings: settings)
    cluster.apply(.campaign(1))
    while !cluster.isSettled { cluster.apply(cluster.nextDueInput) }

    var (open, waits): ([String: (node: NodeID, start: UInt64)], [NodeID: UInt64]) = ([:], [:])
    func step() {
      for case .applied(let node, let index, _) in cluster.apply(cluster.nextDueInput).facts {
        guard let tag = cluster.commits[index]?.tag, let proposal = open[tag], proposal.node == node else { continue }
        waits[node] = max(waits[node] ?? 0, cluster.time - proposal.start)
        open[tag] = nil
      }
    }
    let stepsMax = 2 << draw(0, 1, below: 6)
    for number in 0..<60 {
      // The leader makes about half of the proposals.
      let node = NodeID(max(1, draw(10, number, below: 2 * nodeCount) - nodeCount + 1))
      open["v\(number)"] = (node, cluster.time)
      cluster.apply(.propose(node: node, value: "v\(number)"))
      for _ in 0..<draw(11, number, below: stepsMax) { step() }
    }
    let end = cluster.time + 2_000_000
    while !open.isEmpty && cluster.time < end { step() }
    #expect(open.isEmpty && cluster.commits.records.count { !$0.entry.data.isEmpty } == 60, "seed \(seed)")
    return waits
  }

  @Test("A tuned proposer waits at most twice as long as in classic Raft") func worstProposer() {
    var worst = 0.0
    for seed in Seeds.range(usual: 8, sample: 1) {
      let classic = longestWaits(seed: seed, isFast: false)
      for (node, wait) in longestWaits(seed: seed, isFast: true) {
        let ratio = Double(wait) / Double(classic[node] ?? 0)
        #expect(ratio <= 2, "seed \(seed), \(node)")
        worst = max(worst, ratio)
      }
    }
    #expect(worst > 1.5, "no proposal lost a collision")
  }
}
