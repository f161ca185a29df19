import Raft
import Simulation

/// The results of each ``ComparedMode`` with the same seeds, network, losses and proposals.
package struct TrackComparison: Hashable, Sendable {
  package let plan: NetworkPlan
  package let workload: TrackWorkload
  /// The number of messages lost per thousand.
  package let lossPermille: Int
  package let figures: [ComparedMode: TrackFigures]
  /// The delays as the Results pane counts them. Empty unless they were asked for.
  package let delays: [ComparedMode: MedianDelays]

  /// Measures one cluster for each combination of seed, mode and group of proposers. In each round, every proposer in the group proposes
  /// one value. The next round starts when every node knows that those values are committed. If two workloads have a group of proposers
  /// in common, that group is simulated only once.
  ///
  /// - Parameter countsDelays: Whether to keep a record of each request, which is slower.
  package static func measure(
    _ workloads: [TrackWorkload], plan: NetworkPlan, lossPermille: Int, seeds: ClosedRange<UInt64>, rounds: Int,
    modes: [ComparedMode] = ComparedMode.indirect, countsDelays: Bool = false
  ) -> [TrackComparison] {
    var measured: [ComparedMode: [[NodeID]: [ProposalMeter]]] = [:]
    func meters(of group: [NodeID], mode: ComparedMode, isBusy: Bool) -> [ProposalMeter] {
      if !isBusy, let known: [ProposalMeter] = measured[mode]?[group] { return known }
      let meters: [ProposalMeter] = seeds.map { seed in
        var settings: ClusterSettings = plan.settings(seed: seed, mode: mode)
        settings.startsUncontended = isBusy
        settings.recordsDecisions = countsDelays
        var lane: Lane<Cluster> = Lane(settings, mode: mode, lossPermille: lossPermille)
        if isBusy { lane.keepLeaderBusy() }
        for _ in 0..<(isBusy ? 1 : rounds) { lane.propose(at: group) }
        lane.meter.requests = Array(lane.cluster.requestHistory.records)
        return lane.meter
      }
      if !isBusy { measured[mode, default: [:]][group] = meters }
      return meters
    }
    return workloads.map { workload in
      let groups: [[NodeID]] = workload.groups(nodeCount: plan.microseconds.count)
      func pooled(_ mode: ComparedMode) -> [ProposalMeter] { groups.flatMap { meters(of: $0, mode: mode, isBusy: workload == .busy) } }
      let classic: [ProposalMeter] = pooled(.classic)
      var figures: [ComparedMode: TrackFigures] = [.classic: TrackFigures(classic, seedCount: seeds.count)]
      var delays: [ComparedMode: MedianDelays] = [:]
      for mode in modes {
        let meters = mode == .classic ? classic : pooled(mode)
        if mode != .classic { figures[mode] = TrackFigures(meters, classic: classic, seedCount: seeds.count) }
        delays[mode] = MedianDelays(meters.flatMap { $0.requests })
      }
      return TrackComparison(plan: plan, workload: workload, lossPermille: lossPermille, figures: figures, delays: delays)
    }
  }

  /// The results of one mode.
  package subscript(mode: ComparedMode) -> TrackFigures { figures[mode] ?? TrackFigures([]) }
}

/// The results of each ``ComparedMode`` when only a classic quorum of nodes is alive.
package struct DegradedComparison: Hashable, Sendable {
  /// The cluster sizes to measure, each with the largest number of nodes that can be down while a majority is still running.
  package static let clusters: [(nodeCount: Int, downCount: Int)] = [(3, 1), (5, 2), (7, 3)]
  /// The values of ``window`` to measure, that is, how many proposals are outstanding at once.
  package static let windows: [Int] = [1, 4, 64]

  package let nodeCount: Int
  package let downCount: Int
  /// The number of values that the follower proposes at once.
  package let window: Int
  package let figures: [ComparedMode: TrackFigures]

  /// Measures the latency of one follower's proposals, with a latency of 10 ms between any two nodes.
  package init(nodeCount: Int, downCount: Int, window: Int, seeds: ClosedRange<UInt64>, modes: [ComparedMode] = ComparedMode.indirect) {
    self.nodeCount = nodeCount
    self.downCount = downCount
    self.window = window
    let plan = NetworkPlan(
      name: "even", title: "even", microseconds: NetworkPlan.even(nodeCount, 10_000), jitterMicroseconds: 2_000, tickMicroseconds: 100_000)
    var figures: [ComparedMode: TrackFigures] = [:]
    for mode in modes {
      let meters: [ProposalMeter] = seeds.map { seed in
        var settings: ClusterSettings = plan.settings(seed: seed, mode: mode)
        // With `yieldsUnderContention`, a node forwards its first proposals to the leader instead of using the fast track. This measurement
        // makes only one batch of proposals, so turn the setting off.
        settings.yieldsUnderContention = false
        var lane: Lane<Cluster> = Lane(settings, mode: mode)
        lane.crash((0..<downCount).map { NodeID(nodeCount - $0) })
        lane.propose(at: [2], count: window)
        return lane.meter
      }
      figures[mode] = TrackFigures(meters, seedCount: seeds.count)
    }
    self.figures = figures
  }

  /// The results of one mode.
  package subscript(mode: ComparedMode) -> TrackFigures { figures[mode] ?? TrackFigures([]) }

  /// How much longer the proposer's median wait is than in classic Raft, in milliseconds. Negative if it is shorter.
  package func extraMilliseconds(_ mode: ComparedMode) -> Double? {
    guard let own = self[mode].millisecondsAtProposer, let classic = self[.classic].millisecondsAtProposer else { return nil }
    return own.median - classic.median
  }
}
