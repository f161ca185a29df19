import Raft
import Simulation

/// The latency and traffic of one ``ComparedMode`` in one experiment. Each ``Spread`` is nil if it has no samples.
package struct TrackFigures: Hashable, Sendable {
  /// A summary of a distribution.
  package struct Spread: Hashable, Sendable {
    package var mean: Double
    package var median: Double
    /// The 99th percentile.
    package var p99: Double

    init?(_ values: [Double]) {
      let sorted = values.sorted()
      guard !sorted.isEmpty else { return nil }
      mean = sorted.reduce(0, +) / Double(sorted.count)
      median = sorted[(sorted.count - 1) / 2]
      p99 = sorted[min(sorted.count - 1, (sorted.count * 99 + 99) / 100 - 1)]
    }
  }

  /// The proposer that fares worst in comparison with classic Raft.
  package struct WorstProposer: Hashable, Sendable {
    /// The proposer's name, such as `S3`.
    package var node: String
    /// Its mean time until it learns of a commit, divided by the same time in classic Raft.
    package var ratio: Double
  }

  package var proposalCount: Int
  /// The number of proposals that every live node knows to be committed.
  package var committedCount: Int
  /// The number of proposals that were committed on the fast track before the classic track could commit them.
  package var fastCount: Int
  /// The time until the leader commits.
  package var millisecondsAtLeader: Spread?
  /// The time until the proposer learns of the commit.
  package var millisecondsAtProposer: Spread?
  /// The time until every live node has learned of the commit.
  package var millisecondsEverywhere: Spread?
  /// The message delays until the leader commits.
  package var delaysAtLeader: Spread?
  /// The number of message delays until the proposer learns of the commit.
  package var delaysAtProposer: Spread?
  /// The number of message delays until every live node has learned of the commit.
  package var delaysEverywhere: Spread?
  /// Messages per proposal, excluding heartbeats.
  package var messagesPerEntry: Double
  /// Bytes per proposal, excluding heartbeats.
  package var bytesPerEntry: Double
  /// ``millisecondsAtProposer`` for each seed alone, which shows how much of it is chance.
  package var millisecondsAtProposerBySeed: [Spread] = []
  /// Nil for classic Raft itself.
  package var worstProposer: WorstProposer?

  /// Pools the measurements of several clusters.
  ///
  /// - Parameters:
  ///   - classic: The measurements of classic Raft in the same experiment.
  ///   - seedCount: The number of seeds, through which the meters cycle.
  init(_ meters: [ProposalMeter], classic: [ProposalMeter] = [], seedCount: Int = 1) {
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
    let entryCount: Int = max(meters.reduce(results.count) { $0 + $1.loadCount }, 1)
    messagesPerEntry = Double(messageCount) / Double(entryCount)
    bytesPerEntry = Double(byteCount) / Double(entryCount)
    for seed in 0..<seedCount {
      let proposals = stride(from: seed, to: meters.count, by: seedCount).flatMap { meters[$0].proposals }
      let waits = proposals.compactMap { $0.result.microsecondsAtProposer }.map { Double($0) / 1000 }
      if let spread = Spread(waits) { millisecondsAtProposerBySeed.append(spread) }
    }
    for node in Set(classic.flatMap { $0.proposals }.map { $0.request.client }).sorted() {
      guard let own: Double = Self.meanWait(of: node, in: meters), let usual: Double = Self.meanWait(of: node, in: classic), usual > 0,
        own / usual > worstProposer?.ratio ?? 0
      else { continue }
      worstProposer = WorstProposer(node: nodeName(node), ratio: own / usual)
    }
  }

  /// The mean time until a node learns that its own proposals are committed.
  private static func meanWait(of node: NodeID, in meters: [ProposalMeter]) -> Double? {
    let own: [ProposalMeter.Proposal] = meters.flatMap { $0.proposals }.filter { $0.request.client == node }
    return Spread(own.compactMap { $0.result.microsecondsAtProposer }.map { Double($0) })?.mean
  }

  /// The fraction of proposals, from 0 to 1, that were committed on the fast track before the classic track could commit them.
  package var fastShare: Double { Double(fastCount) / Double(max(proposalCount, 1)) }
}

#if !hasFeature(Embedded)
  extension TrackFigures: Codable {}
  extension TrackFigures.Spread: Codable {}
  extension TrackFigures.WorstProposer: Codable {}
#endif
