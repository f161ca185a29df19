import Simulation

/// The limits of a search. Within them, the search covers every schedule that macro steps can express.
package struct ExplorationBounds: Hashable, Sendable {
  /// The largest supported cluster size.
  package static let nodeCountMax = 7
  /// The highest supported index and term.
  package static let numberMax = 7

  /// The number of nodes. All start as voters, except those that ``change`` adds.
  package var nodeCount: Int
  /// The membership change that leaders may propose.
  package var change: PlannedChange?
  /// The highest log index at which clients propose values. Index 1 holds the first leader's no-op.
  package var userIndexMax: Int
  /// The highest index that any log may reach.
  package var indexMax: Int
  /// The highest term that any node may reach.
  package var termMax: Int
  /// The number of values that compete for each index.
  package var valuesPerIndex: Int
  /// The maximum number of crashes in a schedule, each followed by a restart.
  package var crashesMax: Int
  /// The maximum number of compactions in a schedule.
  package var compactionsMax: Int
  /// The maximum number of steps in a schedule, or nil for no limit.
  package var stepsMax: Int?

  /// Whether the fast track is disabled.
  package var isClassic = false
  /// The optional fast-track extensions. Clients are not modeled, so the search only covers how the extensions affect leaders.
  package var options: OptionalSettings = []
  /// Whether writes are asynchronous on the nodes that may crash. A crash loses the pending writes.
  package var hasSlowDisks = false
  /// Whether one node's application lags: its committed entries stay queued until a separate `apply` step.
  package var hasSlowApplication = false
  /// Whether clients may read from leaders at any time.
  package var hasReads = false
  /// Whether a vote request may be delivered again to a voter that has already granted it.
  package var repeatsRequests = false
  /// Whether every node's disk is slow. A test uses this to confirm that giving a slow disk to a node that never crashes adds no states.
  package var delaysEveryWrite = false
  /// Whether partial-order reduction is disabled. A test uses this to confirm that the reduction loses no states.
  package var triesEveryOrder = false
  /// Whether node states are compared by their full encoding, including IDs and flow control. A test uses this to confirm that the fields
  /// normally left out of fingerprints have no effect.
  package var distinguishesEncodings = false
  /// Whether the search records the fingerprint of every visited state, so that two searches can be compared.
  package var keepsFingerprints = false

  package init(
    nodeCount: Int = 3, userIndexMax: Int = 3, indexMax: Int = 5, termMax: Int = 3, valuesPerIndex: Int = 2, crashesMax: Int = 1,
    compactionsMax: Int = 1, stepsMax: Int? = nil, change: PlannedChange? = nil
  ) {
    self.change = change
    self.nodeCount = nodeCount
    self.userIndexMax = userIndexMax
    self.indexMax = indexMax
    self.termMax = termMax
    self.valuesPerIndex = valuesPerIndex
    self.crashesMax = crashesMax
    self.compactionsMax = compactionsMax
    self.stepsMax = stepsMax
  }

  /// Whether the search tracks several vote requests per candidate and several granted votes per voter.
  var keepsRequests: Bool { hasSlowDisks || repeatsRequests }

  /// The initial number of voters.
  var voterCount: Int { nodeCount - (change?.learnerCount ?? 0) }

  /// The number of voters before and after the membership change, such as `4→3` or `3→joint→5`. Without a change, just the count.
  package var votersText: String {
    guard let parts = change?.parts(nodeCount: nodeCount) else { return "\(nodeCount)" }
    return "\(voterCount)→\(parts.count > 1 ? "joint→" : "")\(nodeCount - parts.count { $0.kind == .remove })"
  }

  /// An error message for the first bound that is out of range, or nil if all are valid.
  package var validationError: String? {
    func outside(_ name: String, _ value: Int, _ range: ClosedRange<Int>) -> String? {
      range.contains(value) ? nil : "\(name) \(value): expected a number from \(range.lowerBound) to \(range.upperBound)"
    }
    return outside("nodes", nodeCount, (change.map { max($0.learnerCount, 1) + 1 } ?? 1)...Self.nodeCountMax)
      ?? outside("user-indexes", userIndexMax, 1...Self.numberMax) ?? outside("log", indexMax, 1...Self.numberMax)
      ?? outside("terms", termMax, 1...Self.numberMax) ?? outside("values", valuesPerIndex, 1...3)
      ?? outside("crashes", crashesMax, 0...15) ?? outside("compactions", compactionsMax, 0...15)
      ?? outside("steps", stepsMax ?? 0, 0...1_000_000)
  }
}
