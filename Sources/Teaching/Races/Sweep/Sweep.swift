import Raft
import Runs
import Simulation

/// Measures a client's mean wait in each mode while one condition varies, with the trials and figures of `compare`.
package struct Sweep: Sendable {
  package enum Axis: Hashable, Sendable, CaseIterable {
    case load, loss, proposer
  }

  package enum Condition: Hashable, Sendable {
    /// Clients write at random followers and at random times, this often per 100 round trips.
    case load(writesPerHundredTrips: UInt64)
    /// One follower writes at a time, and the network loses this many messages per thousand.
    case loss(permille: Int)
    /// One node writes alone.
    case proposer(NodeID)
  }

  private static let loads: [UInt64] = [2, 10, 20, 50, 100]
  private static let losses: [Int] = [0, 10, 20, 50, 100]
  /// The writes of one seed in each mode: if they overlap, if messages are lost, and if only jitter matters.
  private static let writeCounts: (overlapping: Int, lossy: Int, steady: Int) = (24, 16, 2)
  /// A condition gets one batch of seeds, and more while they disagree.
  private static let seedsPerBatch: Int = 8
  private static let seedCountMax: Int = 24
  /// A cluster that cannot keep a leader or a quorum would otherwise wait out every write.
  private static let eventCountMax: Int = 8000

  package let cluster: SweepCluster
  package let axis: Axis
  package let conditions: [Condition]
  /// The conditions that have been measured so far, in order.
  package private(set) var points: [Point] = []
  private var unfinished: Point?

  package init(_ cluster: SweepCluster, by axis: Axis) {
    self.cluster = cluster
    self.axis = axis
    conditions =
      switch axis {
      case .load: Self.loads.map { .load(writesPerHundredTrips: $0) }
      case .loss: Self.losses.map { .loss(permille: $0) }
      case .proposer: cluster.voters.map { .proposer($0) }
      }
  }

  package var isComplete: Bool { points.count == conditions.count }

  /// The number of seeds that have been measured for the next point.
  package var unfinishedSeedCount: Int { unfinished?.seedCount ?? 0 }

  /// Measures one seed, so that a caller can show progress and take keys.
  package mutating func measureNext() {
    guard !isComplete else { return }
    var point = unfinished.take() ?? Point(condition: conditions[points.count])
    let trial = cluster.advancingSeed(by: point.seedCount)
    for mode in cluster.modes { point.add(seed: measure(mode, of: trial, under: point.condition), in: mode) }
    let endsBatch = point.seedCount.isMultiple(of: Self.seedsPerBatch)
    let isFinished = endsBatch && (!point.dependsOnSeed || point.seedCount >= Self.seedCountMax)
    if isFinished { points.append(point) } else { unfinished = point }
  }

  package mutating func complete() {
    while !isComplete { measureNext() }
  }

  /// The mean time between two writes at a load, in microseconds.
  func spacing(atLoad writesPerHundredTrips: UInt64) -> UInt64 { 100 * cluster.settings.meanRoundTripMicroseconds / writesPerHundredTrips }

  private func measure(_ mode: ComparedMode, of cluster: SweepCluster, under condition: Condition) -> ProposalMeter {
    switch condition {
    case .load(let load): measureOverlapping(mode, of: cluster, spacing: spacing(atLoad: load))
    case .loss(let permille): measureInTurn(mode, of: cluster, at: cluster.followers, lossPermille: permille)
    case .proposer(let node): measureInTurn(mode, of: cluster, at: [node], lossPermille: cluster.lossPermille)
    }
  }

  private func measureInTurn(_ mode: ComparedMode, of cluster: SweepCluster, at nodes: [NodeID], lossPermille: Int) -> ProposalMeter {
    var lane = cluster.lane(mode, lossPermille: lossPermille)
    let count = lossPermille > 0 || cluster.hasImpairedLinks ? Self.writeCounts.lossy : Self.writeCounts.steady * nodes.count
    for number in 0..<count where lane.cluster.eventCount < Self.eventCountMax { lane.propose(at: [nodes[number % nodes.count]]) }
    return lane.meter
  }

  /// The writes fall at independent times, as those of many unrelated clients do. All modes get the same ones.
  private func measureOverlapping(_ mode: ComparedMode, of cluster: SweepCluster, spacing: UInt64) -> ProposalMeter {
    var lane = cluster.lane(mode, lossPermille: cluster.lossPermille)
    let randomness = lane.cluster.randomness
    let followers = cluster.followers
    let count = UInt64(Self.writeCounts.overlapping)
    let start = lane.cluster.time
    let times = (0..<count).map { start + randomness.draw(.action, ordinal: $0, below: count * spacing) }.sorted()
    for (number, time) in times.enumerated() where lane.cluster.eventCount < Self.eventCountMax {
      let choice = randomness.draw(.target, ordinal: UInt64(number), below: UInt64(followers.count))
      lane.play(until: time)
      lane.propose("v\(number)", at: followers[Int(choice)])
    }
    lane.awaitAnswers()
    return lane.meter
  }
}
