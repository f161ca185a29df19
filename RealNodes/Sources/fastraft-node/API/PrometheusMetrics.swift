import CoreMetrics
import Synchronization

/// A swift-metrics backend for counters, gauges and timers that renders Prometheus's text format. The node emits no other kinds.
final class PrometheusMetrics: MetricsFactory {
  private final class Series: CounterHandler, MeterHandler, TimerHandler {
    /// The upper bounds of a timer's buckets, in seconds.
    private static let bounds: [Double] = [0.0005, 0.001, 0.0025, 0.005, 0.01, 0.025, 0.05, 0.1, 0.25, 0.5, 1, 2.5, 5, 10, .infinity]

    /// For a timer, `value` is the sum of the durations, and `counts` are cumulative.
    private let state: Mutex<(value: Double, counts: [Int])> = Mutex((0, Series.bounds.map { _ in 0 }))

    func increment(by amount: Int64) { increment(by: Double(amount)) }
    func increment(by amount: Double) { state.withLock { $0.value += amount } }
    func decrement(by amount: Double) { increment(by: -amount) }
    func set(_ number: Int64) { set(Double(number)) }
    func set(_ number: Double) { state.withLock { $0.value = number } }
    func reset() { set(0.0) }

    func recordNanoseconds(_ duration: Int64) {
      let seconds: Double = Double(duration) / 1e9
      state.withLock { state in
        state.value += seconds
        for (position, bound) in Self.bounds.enumerated() where seconds <= bound { state.counts[position] += 1 }
      }
    }

    func lines(name: String, labels: String, isHistogram: Bool) -> [String] {
      func text(_ number: Double) -> String { number == .infinity ? "+Inf" : Int64(exactly: number)?.description ?? number.description }
      let (value, counts): (Double, [Int]) = state.withLock { $0 }
      guard isHistogram else { return ["\(name){\(labels)} \(text(value))"] }
      return zip(Self.bounds, counts).map { "\(name)_bucket{\(labels),le=\"\(text($0))\"} \($1)" }
        + ["\(name)_sum{\(labels)} \(text(value))", "\(name)_count{\(labels)} \(counts[counts.count - 1])"]
    }
  }

  private struct Family {
    let type: String
    /// The metric's time series, keyed by their labels in text form, such as `node="1"`.
    var series: [String: Series] = [:]
  }

  private static let help: [String: String] = [
    "raft_applied_index": "The index of the last applied entry.",
    "raft_certificate_expiry_timestamp_seconds": "When the first of this node's certificates and authorities expires.",
    "raft_classic_proposals_total": "Proposals that could not use the fast track, by reason.",
    "raft_commit_index": "The index of the last entry that is known to be committed.",
    "raft_commits_total": "Entries committed as leader, by track. An entry may count on both.",
    "raft_direct_commits_total":
      "Entries that this node committed directly as a follower, by whether it counted votes or acknowledgements.",
    "raft_eager_appends_total": "Indexes that the leader decided at once. They can still commit on the fast track.",
    "raft_elections_total": "Elections started by this node.",
    "raft_fall_backs_total": "Indexes decided without a quorum of votes, other than eager appends, by cause.",
    "raft_moves_total": "Fast proposals that lost their index, and that this node appended at a later one as leader.",
    "raft_handovers_total": "Fast proposals that lost their index and continued on the classic track.",
    "raft_has_leader": "1 if this node knows a leader.",
    "raft_has_problem": "1 if this node's status names a problem.",
    "raft_held_reads_total": "Read requests that this node held as leader, because a follower might have committed an entry directly.",
    "raft_is_leader": "1 if this node is the leader.",
    "raft_leaderships_total": "Terms in which this node was the leader.",
    "raft_log_lines_dropped_total": "Diagnostic lines that were dropped, because standard error did not accept them.",
    "raft_pending_proposals": "Fast proposals whose outcome is not yet known.",
    "raft_refusals_total": "Rejected votes, appends, fast proposals and other requests, by kind.",
    "raft_repairs_total": "Damaged files that this node has found and written again from memory, by file.",
    "raft_set_aside_bytes": "The size of the copies that this node has set aside.",
    "raft_set_aside_copies": "Copies that this node has set aside.",
    "raft_set_aside_kept_copies": "Copies that may hold lost writes, and stay until an operator deletes them.",
    "raft_slots": "Self-approved entries.",
    "raft_store_quota_bytes": "The limit on the size of all keys and values.",
    "raft_store_size_bytes": "The size of all keys and values.",
    "raft_sync_duration_seconds": "The time to write to the log and sync it.",
    "raft_term": "The current term.",
    "raft_unapplied_entries": "Entries that are committed but not yet applied.",
    "raft_unstored_addresses": "Members that seem to have moved, and whose new address the cluster has not stored.",
  ]

  private let families: Mutex<[String: Family]> = Mutex([:])

  var exposition: String {
    var lines: [String] = []
    for (name, family) in families.withLock({ $0 }).sorted(by: { $0.key < $1.key }) {
      if let help: String = Self.help[name] { lines.append("# HELP \(name) \(help)") }
      lines.append("# TYPE \(name) \(family.type)")
      for (labels, series) in family.series.sorted(by: { $0.key < $1.key }) {
        lines += series.lines(name: name, labels: labels, isHistogram: family.type == "histogram")
      }
    }
    return lines.joined(separator: "\n")
  }

  /// Returns the series with this name and these labels, creating it if necessary. Label values are only numbers and identifiers, so they
  /// need no escaping.
  private func series(_ name: String, _ dimensions: [(String, String)], type: String) -> Series {
    let labels: String = dimensions.map { "\($0)=\"\($1)\"" }.joined(separator: ",")
    return families.withLock { families in
      let series: Series = families[name]?.series[labels] ?? Series()
      families[name, default: Family(type: type)].series[labels] = series
      return series
    }
  }

  /// Sets a counter whose total is kept elsewhere.
  func setCounter(label: String, dimensions: [(String, String)], to total: Int) {
    series(label, dimensions, type: "counter").set(Int64(total))
  }

  func makeCounter(label: String, dimensions: [(String, String)]) -> any CounterHandler { series(label, dimensions, type: "counter") }
  func makeMeter(label: String, dimensions: [(String, String)]) -> any MeterHandler { series(label, dimensions, type: "gauge") }
  func makeRecorder(label: String, dimensions: [(String, String)], aggregate: Bool) -> any RecorderHandler { NOOPMetricsHandler.instance }
  func makeTimer(label: String, dimensions: [(String, String)]) -> any TimerHandler { series(label, dimensions, type: "histogram") }
  func destroyCounter(_ handler: any CounterHandler) {}
  func destroyMeter(_ handler: any MeterHandler) {}
  func destroyRecorder(_ handler: any RecorderHandler) {}
  func destroyTimer(_ handler: any TimerHandler) {}
}
