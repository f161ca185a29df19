import Raft

/// The metrics counter that a `Decision` increments, and the amount to add.
struct CounterIncrement {
  /// Identifies a counter by its name and an optional dimension.
  struct Metric: Hashable {
    let name: String
    let label: String?
    let value: String

    var dimensions: [(String, String)] { label.map { [($0, value)] } ?? [] }
  }

  /// The one counter that is fed by a `Ready`, not by a decision.
  static let handovers = Metric(name: "handovers", label: nil, value: "")

  static let directCommits: String = "direct_commits"

  /// Every counter.
  static var allMetrics: [Metric] {
    let reasons: [ClassicReason] = [
      .off, .gateClosed, .windowFull, .proposalsFull(countMax: 0), .confChange, .noLeader, .contention(quiet: 0, caution: 0),
    ]
    let causes: [DecisionCause] = [.overdue(ticks: 0), .classicFollows, .fastTrackClosed, .askedAlone]
    let kinds: [String] = ["vote", "append", "slot", "conf_change", "transfer", "snapshot", "message"]
    var metrics: [Metric] = ["elections", "leaderships", "eager_appends", "held_reads", "moves"].map {
      Metric(name: $0, label: nil, value: "")
    }
    metrics.append(handovers)
    metrics += ["fast", "classic"].map { Metric(name: "commits", label: "track", value: $0) }
    metrics += ["acknowledgements", "votes"].map { Metric(name: directCommits, label: "evidence", value: $0) }
    metrics += reasons.map { Metric(name: "classic_proposals", label: "reason", value: caseName($0)) }
    metrics += causes.map { Metric(name: "fall_backs", label: "cause", value: caseName($0)) }
    return metrics + kinds.map { Metric(name: "refusals", label: "kind", value: $0) }
  }

  let metric: Metric
  let amount: UInt64

  /// Returns nil if the decision is not counted.
  init?(_ decision: Decision) {
    switch decision {
    case .campaignStarted(_, preVote: false, _): self.init("elections")
    case .roleChanged(role: .leader, _, _): self.init("leaderships")
    case .committedFast: self.init("commits", "track", "fast")
    case .committedClassic(let from, let to, _): self.init("commits", "track", "classic", amount: to - from)
    case .classicProposed(_, let reason): self.init("classic_proposals", "reason", Self.caseName(reason))
    case .decided(_, _, _, _, _, _, let cause) where cause == .eager: self.init("eager_appends")
    case .decided(_, _, _, _, _, _, let cause):
      if case .quorum = cause { return nil }
      self.init("fall_backs", "cause", Self.caseName(cause))
    case .voteRefused: self.init("refusals", "kind", "vote")
    case .appendRejected: self.init("refusals", "kind", "append")
    case .slotRefused: self.init("refusals", "kind", "slot")
    case .confChangeRefused: self.init("refusals", "kind", "conf_change")
    case .transferRefused: self.init("refusals", "kind", "transfer")
    case .snapshotWithheld: self.init("refusals", "kind", "snapshot")
    case .messageIgnored: self.init("refusals", "kind", "message")
    case .committedByAcknowledgements(let from, let to, _): self.init(Self.directCommits, "evidence", "acknowledgements", amount: to - from)
    case .committedByVotes: self.init(Self.directCommits, "evidence", "votes")
    case .readHeld: self.init("held_reads")
    case .moved: self.init("moves")
    default: return nil
    }
  }

  private init(_ name: String, _ label: String? = nil, _ value: String = "", amount: UInt64 = 1) {
    metric = Metric(name: name, label: label, value: value)
    self.amount = amount
  }

  /// Returns the name of an enum case. Associated values are omitted, because each distinct value would create a separate metric.
  private static func caseName(_ value: Any) -> String { Mirror(reflecting: value).children.first?.label ?? "\(value)" }
}
