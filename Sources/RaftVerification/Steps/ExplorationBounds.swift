import RaftSimulation

/// What a search covers. Within these bounds it leaves nothing out that the macro steps can express.
public struct ExplorationBounds: Hashable, Sendable {
  /// The most nodes that a search takes.
  public static let nodeCountMax = 7
  /// The highest index and term that a search takes.
  public static let numberMax = 7

  /// How many nodes there are, all of them voters but for those that the ``change`` adds.
  public var nodeCount: Int
  /// The change of the membership that leaders may make.
  public var change: PlannedChange?
  /// The highest index at which anything is proposed. Index 1 is the first leader's no-op.
  public var userIndexMax: Int
  /// The highest index of any log.
  public var indexMax: Int
  /// The highest term.
  public var termMax: Int
  /// How many values compete for each index.
  public var valuesPerIndex: Int
  /// How many crashes with a restart there are, at most, in one schedule.
  public var crashesMax: Int
  /// How many compactions there are, at most, in one schedule.
  public var compactionsMax: Int
  /// How many macro steps a schedule has, at most; nil for any number.
  public var stepsMax: Int?

  /// Whether the fast track is off.
  public var isClassic = false
  /// Whether writes wait for the disks of the nodes that may crash, and a crash loses those that still wait.
  public var hasSlowDisks = false
  /// Whether the application of one node lags: what is committed there waits for a step.
  public var hasSlowApplication = false
  /// Whether clients read at leaders, at any time.
  public var hasReads = false
  /// Whether voters may answer a request again that they have granted.
  public var repeatsRequests = false
  /// Whether writes wait for every disk, also where a late write is no more than a late message: to check that it is not.
  package var delaysEveryWrite = false
  /// Whether single messages to different nodes are tried in both orders: to check that one is enough.
  package var triesEveryOrder = false
  /// Whether nodes are told apart by their whole encoding too, names and flow control included: to check that what a search leaves out of it
  /// has no effect.
  package var tellsEncodingsApart = false
  /// Whether the usual fingerprints of all states are kept, to compare two searches.
  package var keepsFingerprints = false

  public init(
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

  /// Whether more than one request of a candidate, and more than one grant of a voter, are kept apart.
  var keepsRequests: Bool { hasSlowDisks || repeatsRequests }

  /// How many nodes are voters at the start.
  var voterCount: Int { nodeCount - (change?.learnerCount ?? 0) }

  /// How many voters there are, before and after a change: `3`, `4→3` or `3→joint→5`.
  public var votersText: String {
    guard let parts = change?.parts(nodeCount: nodeCount) else { return "\(nodeCount)" }
    return "\(voterCount)→\(parts.count > 1 ? "joint→" : "")\(nodeCount - parts.count { $0.kind == .remove })"
  }

  /// What is wrong with them, nil if nothing is.
  public var objection: String? {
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
