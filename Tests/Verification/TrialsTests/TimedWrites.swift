import Raft
import Simulation

/// Writes at fixed times on a fixed network, so that each one's wait can be compared between modes.
struct TimedWrites {
  enum Mode { case classic, withoutMoves, recommended }

  let seed: UInt64
  let nodeCount: Int
  /// The followers' writes in each round trip of 20 ms.
  let load: Double
  var hasEqualLinks = true
  var isLeaderBusy = false
  var lossPercent = 0
  var count = 60

  /// Time passes only with events, so writes are made at ticks. These are 25 times as frequent as usual.
  private static let tickScale = 25
  private static let tickMicroseconds: UInt64 = 4_000

  /// The microseconds until each follower's write was applied at its node, or nil if it never was.
  func waits(_ mode: Mode) -> [UInt64?] {
    var cluster = electedCluster(mode)
    var writes: [(node: NodeID, start: UInt64)] = []
    var waits = [UInt64?](repeating: nil, count: count)
    var tick = 0
    while waits.contains(nil) && (writes.count < count || cluster.time < writes[count - 1].start + 3_000_000) {
      let input = cluster.nextDueInput
      for case .applied(let node, let index, _) in cluster.apply(input).facts {
        guard let number = cluster.commits[index].flatMap({ Int($0.tag) }), writes[number].node == node else { continue }
        waits[number] = cluster.time - writes[number].start
      }
      guard input == .tick(nil) else { continue }
      tick += 1
      if isLeaderBusy && draw(20, tick, below: 3) == 0 { cluster.apply(.propose(node: 1, value: "busy")) }
      for node in writers(at: tick).prefix(count - writes.count) {
        cluster.apply(.propose(node: node, value: "\(writes.count)"))
        writes.append((node, cluster.time))
      }
    }
    return waits
  }

  private func writers(at tick: Int) -> [NodeID] {
    let chance = load * Double(Self.tickMicroseconds) / 20_000 / Double(nodeCount - 1)
    return (2...nodeCount).filter { Double(draw(20 + $0, tick, below: 1_000_000)) < chance * 1_000_000 }.map { NodeID($0) }
  }

  private func electedCluster(_ mode: Mode) -> Cluster {
    var cluster = Cluster(settings: settings(mode))
    cluster.apply(.campaign(1))
    while cluster.nextTickAt < 600_000 { cluster.apply(cluster.nextDueInput) }
    let ids = cluster.nodes.map { $0.id }
    let links = ids.flatMap { from in ids.filter { $0 != from }.map { Link(from: from, to: $0) } }
    if lossPercent > 0 { cluster.apply(.loseMessages(links, percent: lossPercent)) }
    return cluster
  }

  private func settings(_ mode: Mode) -> ClusterSettings {
    var settings = ClusterSettings(nodeCount: nodeCount, seed: seed, fastPath: mode != .classic)
    if mode != .classic { settings.adoptRecommended() }
    settings.options[.moveLosers] = mode == .recommended
    settings.jitterMicroseconds = 0
    settings.tickMicroseconds = Self.tickMicroseconds
    settings.electionTicks *= Self.tickScale
    settings.heartbeatTicks *= Self.tickScale
    settings.limits.fastDecisionTicks *= Self.tickScale
    settings.limits.fastRetransmitTicks *= Self.tickScale
    if hasEqualLinks { return settings }
    // The links are neither symmetric nor the shortest paths.
    settings.latencyMatrix = (1...nodeCount).map { from in
      (1...nodeCount).map { to in from == to ? 0 : 200 + draw(from, to, below: 20_000) }
    }
    return settings
  }

  private func draw(_ subject: Int, _ ordinal: Int, below bound: UInt64) -> UInt64 {
    Randomness(seed: seed).draw(.differential, subject: UInt64(subject), ordinal: UInt64(ordinal), below: bound)
  }
}
