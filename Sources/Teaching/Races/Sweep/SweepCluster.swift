import Raft
import Runs
import Simulation

/// The cluster that a sweep measures: a run's settings, leader, and slow or lossy links. Crashes and cuts are left out.
package struct SweepCluster: Sendable {
  package private(set) var settings: ClusterSettings
  package let leader: NodeID
  package let lossPermille: Int
  /// The inputs that make the links as they are in the run.
  private var impairments: [Input] = []

  package init(_ run: Run, options: RaceOptions) {
    settings = options.applied(to: run.settings)
    settings.given = GivenState()
    settings.mutants = []
    settings.recordsDecisions = false
    settings.skipsSelfChecks = true
    settings.startsUncontended = true
    lossPermille = options.lossPermille
    let voters = (1...settings.nodeCount).map { NodeID($0) }
    leader = voters.first { $0 == run.cluster.leader } ?? 1
    let network = run.cluster.network
    for link in voters.flatMap({ from in voters.map { Link(from: from, to: $0) } }) {
      let loss = network.lossPercent(on: link)
      if loss > 0 { impairments.append(.loseMessages([link], percent: loss)) }
      guard let latency = network.ownLatencyMicroseconds(on: link), latency != run.settings.usualLatency(on: link) else { continue }
      impairments.append(.setLatency([link], microseconds: latency))
    }
  }

  package var hasImpairedLinks: Bool { !impairments.isEmpty }

  var voters: [NodeID] { (1...settings.nodeCount).map { NodeID($0) } }

  /// The nodes whose clients can gain from the fast track, or the leader if it is alone.
  var followers: [NodeID] { settings.nodeCount == 1 ? [leader] : voters.filter { $0 != leader } }

  func advancingSeed(by count: Int) -> SweepCluster {
    var other = self
    other.settings.seed &+= UInt64(count)
    return other
  }

  package var modes: [ComparedMode] { ComparedMode.all(for: settings) }

  func lane(_ mode: ComparedMode, lossPermille: Int) -> Lane<Cluster> {
    var lane = Lane<Cluster>(mode.settings(from: settings), mode: mode, leader: leader, lossPermille: lossPermille)
    // A proposer leaves the fast track alone until a heartbeat has told it that the leader moves losers.
    lane.finishNextHeartbeat()
    for input in impairments { lane.apply(input) }
    return lane
  }
}
