import Metrics
import Raft

/// Reports a node's activity to swift-metrics. Update it after each `Ready`.
///
/// ```swift
/// metrics.takeDecisions(from: &node)                        // with `Config.recordsDecisions`
/// metrics.count(handovers: ready.fastHandovers)
/// metrics.measure(node.basicStatus, node.fastStatus)
/// ```
///
/// | Metric | Meaning |
/// | --- | --- |
/// | `raft_elections_total` | Elections started by this node |
/// | `raft_leaderships_total` | Terms in which it was the leader |
/// | `raft_commits_total`, `track` = `fast` or `classic` | Entries committed as leader; an entry may count on both tracks |
/// | `raft_direct_commits_total`, `evidence` = `acknowledgements` or `votes` | Entries that it committed directly as a follower |
/// | `raft_held_reads_total` | Read requests that it held as leader, because a follower might have committed an entry directly |
/// | `raft_classic_proposals_total`, `reason` | Proposals that could not use the fast track |
/// | `raft_fall_backs_total`, `cause` | Indexes decided without a quorum of votes, other than eager appends |
/// | `raft_eager_appends_total` | Indexes that the leader decided at once; they can still commit on the fast track |
/// | `raft_handovers_total` | Fast proposals that lost their index and continued on the classic track |
/// | `raft_moves_total` | Fast proposals that lost their index, and that it appended at a later one as leader |
/// | `raft_refusals_total`, `kind` | Rejected votes, appends, fast proposals and other requests |
/// | `raft_term`, `raft_commit_index`, `raft_applied_index` | The current term, commit index and applied index |
/// | `raft_unapplied_entries` | Entries that are committed but not yet applied |
/// | `raft_pending_proposals` | Fast proposals whose outcome is not yet known |
/// | `raft_slots` | Self-approved entries |
public struct NodeMetrics: Sendable {
  private let dimensions: [(String, String)]
  private let factory: any MetricsFactory
  private let gauges: [Gauge: Meter]
  private var counters: [CounterIncrement.Metric: Counter] = [:]
  /// The sum of `raft_direct_commits_total`. A metrics backend cannot be read.
  package private(set) var directCommitCount: UInt64 = 0

  private enum Gauge: String, CaseIterable {
    case term
    case commitIndex = "commit_index"
    case appliedIndex = "applied_index"
    case unappliedEntries = "unapplied_entries"
    case pendingProposals = "pending_proposals"
    case slots
  }

  /// Creates the metrics for a node. Every counter starts at 0.
  ///
  /// - Parameters:
  ///   - node: The value of every metric's `node` dimension.
  ///   - factory: The metrics backend. Defaults to the process-wide one.
  public init(node: NodeID, factory: any MetricsFactory = MetricsSystem.factory) {
    let dimensions = [("node", "\(node)")]
    self.dimensions = dimensions
    self.factory = factory
    gauges = Dictionary(
      uniqueKeysWithValues: Gauge.allCases.map { ($0, Meter(label: "raft_\($0.rawValue)", dimensions: dimensions, factory: factory)) })
    // A counter that first appears with the value 1 hides that increment from rate queries.
    for metric in CounterIncrement.allMetrics { _ = counter(for: metric) }
  }

  /// Takes a node's recorded decisions, counts them, and returns them.
  @discardableResult
  public mutating func takeDecisions(from node: inout RawNode<some Storage>) -> [Decision] {
    let decisions: [Decision] = node.takeDecisions()
    count(decisions)
    return decisions
  }

  /// Updates the counters from recorded decisions.
  public mutating func count(_ decisions: [Decision]) {
    for decision in decisions {
      guard let increment = CounterIncrement(decision) else { continue }
      counter(for: increment.metric).increment(by: increment.amount)
      if increment.metric.name == CounterIncrement.directCommits { directCommitCount += increment.amount }
    }
  }

  /// Counts the fast proposals that a `Ready` has handed over to the classic track.
  public mutating func count(handovers: [FastHandover]) {
    if !handovers.isEmpty { counter(for: CounterIncrement.handovers).increment(by: handovers.count) }
  }

  private mutating func counter(for metric: CounterIncrement.Metric) -> Counter {
    if let counter = counters[metric] { return counter }
    let counter = Counter(label: "raft_\(metric.name)_total", dimensions: dimensions + metric.dimensions, factory: factory)
    counters[metric] = counter
    return counter
  }

  /// Updates the gauges from the node's status.
  public func measure(_ status: BasicStatus, _ fast: FastStatus? = nil) {
    let committed = max(status.hardState.commit, fast?.fast ?? 0)
    set(.term, status.hardState.term.value)
    set(.commitIndex, committed)
    set(.appliedIndex, status.applied)
    set(.unappliedEntries, committed - min(status.applied, committed))
    set(.pendingProposals, UInt64(fast?.pending.count ?? 0))
    set(.slots, UInt64(fast?.slots.count ?? 0))
  }

  private func set(_ gauge: Gauge, _ value: UInt64) { gauges[gauge]?.set(value) }
}
