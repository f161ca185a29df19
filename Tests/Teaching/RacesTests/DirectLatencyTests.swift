import Foundation
import LatencyTables
import Races
import Raft
import Runs
import Simulation
import TestSupport
import Testing

@Suite("The latency of direct commits") struct DirectLatencyTests {
  private static let awsPairs: String? = try? SourceTree.text("../shared/latency/aws-pairs.txt")

  private func table(siteCount: Int, milliseconds: (Int, Int) -> Int) throws -> RoundTripTable {
    let lines = (0..<siteCount).flatMap { from in (0..<from).map { "site\(from) site\($0) \(milliseconds(from, $0))" } }
    return try RoundTripTable(lines.joined(separator: "\n"))
  }

  @Test("On equal links, a lone follower waits half as long as in classic Raft") func equalLinks() throws {
    let comparison = try SiteComparison(table(siteCount: 5) { _, _ in 20 }.network(of: nil).network)
    let expected: [ComparedMode: UInt64] = [.classic: 40_000, .paper: 30_000, .tuned: 30_000, .acks: 30_000, .direct: 20_000]
    for (mode, wait) in expected { #expect(comparison[mode, leader: 0].microseconds == [20_000, wait, wait, wait, wait], "\(mode)") }
  }

  @Test(
    "Waits between AWS regions match the formulas", .enabled(if: awsPairs != nil, "needs ../shared/latency"),
    arguments: Sample.take(1, of: [3, 5, 7]))
  func aws(nodeCount: Int) throws { try checkFormulas(RoundTripTable(#require(Self.awsPairs)), nodeCount: nodeCount) }

  @Test("Waits between random points on a map match the formulas", arguments: Sample.take(2, of: Array(3...9))) func randomMap(
    nodeCount: Int
  ) throws {
    let randomness = Randomness(seed: UInt64(nodeCount))
    func coordinate(_ site: Int, _ axis: UInt64) -> Int { Int(randomness.draw(.action, subject: axis, ordinal: UInt64(site), below: 150)) }
    let table = try table(siteCount: 20) { 1 + abs(coordinate($0, 0) - coordinate($1, 0)) + abs(coordinate($0, 1) - coordinate($1, 1)) }
    try checkFormulas(table, nodeCount: nodeCount)
  }

  /// Checks every follower of random clusters to within 0.02 of its classic wait.
  private func checkFormulas(_ table: RoundTripTable, nodeCount: Int) throws {
    for seed in UInt64(1)...UInt64(30 / nodeCount) {
      var unused = table.siteNames
      let names = (0..<UInt64(nodeCount)).map {
        unused.remove(at: Int(Randomness(seed: seed).draw(.action, subject: 0, ordinal: $0, below: UInt64(unused.count))))
      }
      let network = try table.network(of: names).network
      let leader = try SiteComparison(network, modes: [.classic]).bestLeader(.classic)
      for mode in [ComparedMode.classic, .acks, .direct] {
        let waits = try SiteComparison.measure(mode, on: network, leader: leader).microseconds
        for proposer in names.indices where proposer != leader {
          let error = Double(waits[proposer]) - Double(formula(mode, network, proposer: proposer, leader: leader))
          let classic = Double(formula(.classic, network, proposer: proposer, leader: leader))
          #expect(abs(error) / classic <= 0.02, "\(mode) at \(names[proposer]), led by \(names[leader]), in \(names): \(error) µs")
        }
      }
    }
  }

  private func formula(_ mode: ComparedMode, _ network: SiteNetwork, proposer: Int, leader: Int) -> UInt64 {
    let delay = network.microseconds
    func quorum(_ size: Int, _ path: (Int) -> UInt64) -> UInt64 { delay.indices.map(path).sorted()[size - 1] }
    let majority = delay.count / 2 + 1
    let toLeader = delay[proposer][leader]
    if mode == .classic { return 2 * toLeader + quorum(majority) { 2 * delay[leader][$0] } }
    let byAcks = toLeader + quorum(majority) { delay[leader][$0] + delay[$0][proposer] }
    let byVotes = quorum((3 * delay.count + 3) / 4) { 2 * delay[proposer][$0] }
    return max(mode == .acks ? byAcks : min(byAcks, byVotes), 2 * toLeader)
  }

  private func ledCluster(_ settings: String) throws -> Cluster {
    var cluster = Cluster(settings: try ScenarioSettings.parse("cluster \(settings)", rules: .current))
    cluster.apply(.campaign(1))
    while !cluster.isSettled { cluster.apply(cluster.nextDueInput) }
    return cluster
  }

  /// Each follower's mean wait in the first second, while a client at every node writes back to back.
  private func loadedWaits(_ settings: String) throws -> [Double] {
    var cluster = try ledCluster(settings)
    let nodes = cluster.nodes.map(\.id)
    let start = cluster.time
    var answers: [NodeID: [UInt64]] = [:]
    for node in nodes { cluster.apply(.propose(node: node, value: "x")) }
    while cluster.time < start + 1_000_000 {
      for case .applied(let node, let index, _) in cluster.apply(cluster.nextDueInput).facts {
        guard cluster.commits[index]?.request?.client == node else { continue }
        answers[node, default: []].append(cluster.time - start)
        cluster.apply(.propose(node: node, value: "x"))
      }
    }
    #expect(cluster.violations.isEmpty && answers.values.allSatisfy { $0.count > 15 })
    return try nodes.dropFirst().map { Double(try #require(answers[$0]?.last)) / Double(answers[$0, default: []].count) }
  }

  @Test(
    "With every node writing, each follower waits at most 0.80 of classic Raft's time", arguments: Sample.take(1, of: [3, 5, 7]), [0, 2000])
  func everyNodeWriting(nodeCount: Int, jitter: Int) throws {
    let classic = try loadedWaits("nodes=\(nodeCount) jitter=\(jitter) classic")
    for settings in ["direct", "tuned direct"] {
      let ratios = zip(try loadedWaits("nodes=\(nodeCount) jitter=\(jitter) yields \(settings)"), classic).map { $0 / $1 }
      #expect(ratios.allSatisfy { $0 <= 0.80 }, "\(settings): \(ratios)")
    }
  }

  @Test(
    "A lease read waits for a follower's write in flight, and a quorum read is no slower",
    arguments: [("tuned", 20), ("tuned direct", 20), ("tuned timed-leases", 0), ("tuned timed-leases direct", 20)])
  func readAtLeader(settings: String, milliseconds: Int) throws {
    var cluster = try ledCluster("jitter=0 \(settings)")
    while cluster.time < 220_000 { cluster.apply(cluster.nextDueInput) }
    cluster.apply(.fastProposals(false))
    cluster.apply(.put(node: 2, key: "k", value: "v"))
    while cluster.running(1)?.replica.log.lastIndex == 1 { cluster.apply(cluster.nextDueInput) }
    let start = cluster.time
    cluster.apply(.read(node: 1, key: "k"))
    while cluster.readAnswers.isEmpty && cluster.time < 2 * start { cluster.apply(cluster.nextDueInput) }
    #expect(cluster.time - start == UInt64(milliseconds * 1000))
  }
}
