import RaftSimulation

/// The latency and traffic of one ``TrackMode`` in one experiment. Each ``Spread`` is nil if it has no samples.
public struct TrackFigures: Hashable, Sendable, Codable {
  /// A summary of a distribution.
  public struct Spread: Hashable, Sendable, Codable {
    public var mean: Double
    public var median: Double
    /// The 99th percentile.
    public var p99: Double

    init?(_ values: [Double]) {
      let sorted = values.sorted()
      guard !sorted.isEmpty else { return nil }
      mean = sorted.reduce(0, +) / Double(sorted.count)
      median = sorted[(sorted.count - 1) / 2]
      p99 = sorted[min(sorted.count - 1, (sorted.count * 99 + 99) / 100 - 1)]
    }
  }

  public var proposalCount: Int
  /// The number of proposals that every live node knows to be committed.
  public var committedCount: Int
  /// The number of proposals that were committed on the fast track before the classic track could commit them.
  public var fastCount: Int
  /// The time until the leader commits.
  public var millisecondsAtLeader: Spread?
  /// The time until the proposer learns of the commit.
  public var millisecondsAtProposer: Spread?
  /// The time until every live node has learned of the commit.
  public var millisecondsEverywhere: Spread?
  /// The message delays until the leader commits.
  public var delaysAtLeader: Spread?
  /// The number of message delays until the proposer learns of the commit.
  public var delaysAtProposer: Spread?
  /// The number of message delays until every live node has learned of the commit.
  public var delaysEverywhere: Spread?
  /// Messages per proposal, excluding heartbeats.
  public var messagesPerEntry: Double
  /// Bytes per proposal, excluding heartbeats.
  public var bytesPerEntry: Double

  /// Pools the measurements of several clusters.
  init(_ meters: [ProposalMeter]) {
    let results = meters.flatMap { $0.proposals }.map { $0.result }
    let messageCount = meters.reduce(0) { $0 + $1.messageCount }
    let byteCount = meters.reduce(0) { $0 + $1.byteCount }
    proposalCount = results.count
    committedCount = results.count { $0.microsecondsEverywhere != nil }
    fastCount = results.count { $0.track == .fast }
    func milliseconds(_ value: (ProposalResult) -> UInt64?) -> Spread? { Spread(results.compactMap(value).map { Double($0) / 1000 }) }
    func delays(_ value: (ProposalResult) -> Int?) -> Spread? { Spread(results.compactMap(value).map(Double.init)) }
    millisecondsAtLeader = milliseconds { $0.microseconds }
    millisecondsAtProposer = milliseconds { $0.microsecondsAtProposer }
    millisecondsEverywhere = milliseconds { $0.microsecondsEverywhere }
    delaysAtLeader = delays { $0.delaysToCommit }
    delaysAtProposer = delays { $0.delaysAtProposer }
    delaysEverywhere = delays { $0.delaysEverywhere }
    messagesPerEntry = Double(messageCount) / Double(max(results.count, 1))
    bytesPerEntry = Double(byteCount) / Double(max(results.count, 1))
  }

  /// The fraction of proposals, from 0 to 1, that were committed on the fast track before the classic track could commit them.
  public var fastShare: Double { Double(fastCount) / Double(max(proposalCount, 1)) }
}
