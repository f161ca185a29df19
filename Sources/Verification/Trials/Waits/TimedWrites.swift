import Raft
import Simulation

/// Writes at fixed times on a fixed network that S1 leads, so that each one's wait can be compared between modes.
package struct TimedWrites: Sendable {
  /// The number of nodes, their latencies, the tick and the message limit.
  package let network: ClusterSettings
  package let seed: UInt64
  /// The writes in each mean round trip to S1.
  package let load: Double
  package var count: Int = 60
  /// How many nodes crash. Unless that is under S1, it is just before S1 is elected, and the former leader is one of them.
  package var downCount: Int = 0
  /// Whether they crash just after S1's election.
  package var crashesUnderLeader: Bool = false
  package var syncMicroseconds: UInt64 = 0
  /// Whether a node's loop does nothing else while it syncs. Otherwise it writes asynchronously.
  package var blocksWhileSyncing: Bool = false
  /// Whether S1 gets its share of the writes. Otherwise only the followers do.
  package var isLeaderBusy: Bool = false
  package var lossPercent: Int = 0
  /// Each value is padded with up to this many bytes.
  package var paddingByteCountMax: Int = 0

  /// An election takes a pre-vote, a vote and the first append, which is five message delays and at most as many syncs.
  private static let electionStepCount: UInt64 = 5

  private enum Draw: UInt64 { case pause, writer, padding }

  package init(network: ClusterSettings, seed: UInt64, load: Double) {
    self.network = network
    self.seed = seed
    self.load = load
  }

  /// The microseconds until each write was applied at its node, or nil if it never was.
  ///
  /// - Parameter omitted: The settings to leave out of the mode.
  package func waits(_ mode: ComparedMode, without omitted: [OptionalSetting] = []) -> [UInt64?] {
    var settings: ClusterSettings = mode.settings(from: recommendedSettings)
    for setting in omitted { settings.options[setting] = false }
    var lane = Lane(unelected: settings, mode: mode, lossPermille: 10 * lossPercent)
    elect(in: &lane)
    lane.isLossy = true
    let meanPause = UInt64(Double(meanRoundTrip) / load)
    for number in 0..<count {
      lane.play(until: lane.cluster.time + draw(.pause, number, below: 2 * meanPause + 1))
      lane.propose(value(of: number), at: writer(of: number))
    }
    lane.awaitAnswers()
    return lane.proposals.map { $0.result.microsecondsUntilApplied }
  }

  /// Elects S1, and plays until the news of that has just had time to reach every node.
  private func elect(in lane: inout Lane<Cluster>) {
    lane.play(until: syncMicroseconds)
    let step: UInt64 = (links.map { network.usualLatency(on: $0) }.max() ?? 0) + syncMicroseconds
    if downCount > 0 && !crashesUnderLeader {
      lane.apply(.campaign(NodeID(network.nodeCount)))
      lane.play(until: lane.cluster.time + 3 * Self.electionStepCount * step)
      for node in nodes.suffix(downCount) { lane.apply(.crash(node, .now)) }
      // The former leader's last messages would make a node refuse its vote.
      lane.play(until: lane.cluster.time + step)
      for node in nodes.dropLast(downCount) { lane.apply(.forgetLeader(node)) }
    }
    lane.apply(.campaign(1))
    lane.play(until: lane.cluster.time + Self.electionStepCount * step)
    if crashesUnderLeader {
      for node in nodes.suffix(downCount) { lane.apply(.crash(node, .now)) }
    }
  }

  private var recommendedSettings: ClusterSettings {
    var settings: ClusterSettings = network
    settings.adoptRecommended()
    settings.seed = seed
    settings.jitterMicroseconds = 0
    settings.tickMicroseconds = tickMicroseconds
    settings.syncMicroseconds = syncMicroseconds
    settings.hasSlowDisks = syncMicroseconds > 0 && !blocksWhileSyncing
    settings.recordsDecisions = false
    return settings
  }

  /// Long enough that no timeout fires while a write waits for a disk.
  private var tickMicroseconds: UInt64 { max(network.tickMicroseconds, Self.electionStepCount * syncMicroseconds) }

  private var nodes: [NodeID] { (1...network.nodeCount).map { NodeID($0) } }

  private var links: [Link] { nodes.flatMap { from in nodes.filter { $0 != from }.map { Link(from: from, to: $0) } } }

  private var meanRoundTrip: UInt64 {
    let leaderLinks: [Link] = links.filter { $0.from == 1 || $0.to == 1 }
    return leaderLinks.reduce(0) { $0 + network.usualLatency(on: $1) } / UInt64(network.nodeCount - 1)
  }

  private func writer(of number: Int) -> NodeID {
    let writers: [NodeID] = nodes.dropLast(downCount).filter { isLeaderBusy || $0 != 1 }
    return writers[Int(draw(.writer, number, below: UInt64(writers.count)))]
  }

  private func value(of number: Int) -> String {
    let byteCount = Int(draw(.padding, number, below: UInt64(paddingByteCountMax) + 1))
    return "\(number)" + String(repeating: "x", count: byteCount)
  }

  private func draw(_ subject: Draw, _ number: Int, below bound: UInt64) -> UInt64 {
    Randomness(seed: seed).draw(.differential, subject: subject.rawValue, ordinal: UInt64(number), below: bound)
  }
}
