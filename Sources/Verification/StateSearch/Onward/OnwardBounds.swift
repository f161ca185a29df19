/// The limits of an ``OnwardSearch``, counted from its starting state.
package struct OnwardBounds: Hashable, Sendable {
  /// The maximum number of steps in a schedule.
  package var stepsMax = 8
  /// The maximum number of new terms, counted from the highest term in the starting state.
  package var termsMax = 1
  /// The maximum number of proposals.
  package var proposalsMax = 1
  /// The maximum number of crashes, each followed by a restart.
  package var crashesMax = 1
  /// The maximum number of restarts of nodes that are down when the search begins.
  package var restartsMax = 0
  /// The maximum number of heartbeat rounds. Each round is one tick of a leader's clock.
  package var heartbeatsMax = 0
  /// The maximum number of linearizable reads.
  package var readsMax = 0
  /// The maximum number of membership changes, either single changes or swaps through a joint configuration.
  package var changesMax = 0
  /// The maximum total number of clock ticks. Each tick advances one node's clock, so that its timers and leases can expire.
  package var ticksMax = 0

  /// Creates the default bounds. With these bounds, a search takes a few minutes for most starting states.
  package init() {}

  /// An error message naming the first setting that is out of range, or nil if the bounds are valid.
  package var validationError: String? {
    for setting in Setting.allCases where !setting.range.contains(self[setting]) {
      return "\(setting.rawValue)=\(self[setting]): expected a number from \(setting.range.lowerBound) to \(setting.range.upperBound)"
    }
    return nil
  }
}

extension OnwardBounds {
  /// The names of the bounds on the command line.
  package enum Setting: String, Hashable, Sendable, CaseIterable {
    /// The maximum number of steps in a schedule.
    case steps
    /// The maximum number of new terms.
    case terms
    /// The maximum number of proposals.
    case proposals
    /// The maximum number of crashes, each followed by a restart.
    case crashes
    /// The maximum number of restarts of nodes that are down when the search begins.
    case restarts
    /// The maximum number of heartbeat rounds.
    case heartbeats
    /// The maximum number of linearizable reads.
    case reads
    /// The maximum number of membership changes.
    case changes
    /// The maximum number of clock ticks.
    case ticks

    /// The allowed values for this bound. A search with a value above this range would take too long to finish.
    package var range: ClosedRange<Int> { self == .steps ? 1...64 : 0...15 }
  }

  /// Accesses a bound by name.
  package subscript(_ setting: Setting) -> Int {
    get {
      switch setting {
      case .steps: stepsMax
      case .terms: termsMax
      case .proposals: proposalsMax
      case .crashes: crashesMax
      case .restarts: restartsMax
      case .heartbeats: heartbeatsMax
      case .reads: readsMax
      case .changes: changesMax
      case .ticks: ticksMax
      }
    }
    set {
      switch setting {
      case .steps: stepsMax = newValue
      case .terms: termsMax = newValue
      case .proposals: proposalsMax = newValue
      case .crashes: crashesMax = newValue
      case .restarts: restartsMax = newValue
      case .heartbeats: heartbeatsMax = newValue
      case .reads: readsMax = newValue
      case .changes: changesMax = newValue
      case .ticks: ticksMax = newValue
      }
    }
  }
}

extension OnwardBounds: CustomStringConvertible {
  /// A summary such as `steps ≤ 8, terms ≤ 1, …`.
  package var description: String { Setting.allCases.map { "\($0.rawValue) ≤ \(self[$0])" }.joined(separator: ", ") }
}
