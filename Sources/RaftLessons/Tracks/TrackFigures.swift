import RaftSimulation

/// The figures of one track under one condition.
public struct TrackFigures: Hashable, Sendable, Codable {
  /// The median and the 99th percentile of something; nil when nothing was measured.
  public struct Spread: Hashable, Sendable, Codable {
    /// Half of all are no higher.
    public var median: Double
    /// Of a hundred, 99 are no higher.
    public var p99: Double

    init?(_ values: [Double]) {
      let sorted = values.sorted()
      guard !sorted.isEmpty else { return nil }
      median = sorted[(sorted.count - 1) / 2]
      p99 = sorted[min(sorted.count - 1, (sorted.count * 99 + 99) / 100 - 1)]
    }
  }

  /// How many proposals there were.
  public var proposalCount: Int
  /// How many of them were committed and known to all.
  public var committedCount: Int
  /// How many the fast track committed first.
  public var fastCount: Int
  /// Milliseconds to the commit at the leader.
  public var millisecondsAtLeader: Spread?
  /// Milliseconds until the proposer knew.
  public var millisecondsAtProposer: Spread?
  /// Milliseconds until all nodes knew.
  public var millisecondsEverywhere: Spread?
  /// Message delays to the commit at the leader.
  public var delaysAtLeader: Spread?
  /// Message delays until the proposer knew.
  public var delaysAtProposer: Spread?
  /// Message delays until all nodes knew.
  public var delaysEverywhere: Spread?
  /// Messages for each proposal, heartbeats aside.
  public var messagesPerEntry: Double
  /// Bytes for each proposal, heartbeats aside.
  public var bytesPerEntry: Double

  /// Sums up the trials of some seeds.
  init(seeds: ClosedRange<UInt64>, trial: (UInt64) -> Lane<Cluster>) {
    let trials = seeds.map(trial)
    let results = trials.flatMap(\.proposals).map(\.result)
    let messageCount = trials.reduce(0) { $0 + $1.meter.messageCount }
    let byteCount = trials.reduce(0) { $0 + $1.meter.byteCount }
    proposalCount = results.count
    committedCount = results.count { $0.microsecondsEverywhere != nil }
    fastCount = results.count { $0.track == .fast }
    func milliseconds(_ value: (ProposalResult) -> UInt64?) -> Spread? { Spread(results.compactMap(value).map { Double($0) / 1000 }) }
    func delays(_ value: (ProposalResult) -> Int?) -> Spread? { Spread(results.compactMap(value).map(Double.init)) }
    millisecondsAtLeader = milliseconds(\.microseconds)
    millisecondsAtProposer = milliseconds(\.microsecondsAtProposer)
    millisecondsEverywhere = milliseconds(\.microsecondsEverywhere)
    delaysAtLeader = delays(\.delaysToCommit)
    delaysAtProposer = delays(\.delaysAtProposer)
    delaysEverywhere = delays(\.delaysEverywhere)
    messagesPerEntry = Double(messageCount) / Double(max(results.count, 1))
    bytesPerEntry = Double(byteCount) / Double(max(results.count, 1))
  }

  /// The share of proposals that the fast track committed first, from 0 to 1.
  public var fastShare: Double { Double(fastCount) / Double(max(proposalCount, 1)) }
}
