/// What an ``OnwardSearch`` may use up, counted from the state that it starts from.
public struct OnwardBounds: Hashable, Sendable {
  /// The most steps in a schedule.
  public var stepsMax = 8
  /// How many terms higher than the highest a campaign may bring about.
  public var termsMax = 1
  /// The most proposals.
  public var proposalsMax = 1
  /// The most crashes with a restart.
  public var crashesMax = 1
  /// How often nodes that are down start again.
  public var restartsMax = 0
  /// The most heartbeats that leaders send: ticks of a leader's clock.
  public var heartbeatsMax = 0
  /// The most linearizable reads that clients ask for.
  public var readsMax = 0
  /// The most changes of the membership, single ones and swaps through a joint configuration.
  public var changesMax = 0
  /// The most ticks of any node's clock, by which timers and leases run out.
  public var ticksMax = 0

  /// Bounds that suit a few minutes of searching from most states.
  public init() {}

  /// Why these cannot be searched within, naming the setting; nil when they can.
  public var objection: String? {
    for setting in Setting.allCases where !setting.range.contains(self[setting]) {
      return "\(setting.rawValue)=\(self[setting]): expected a number from \(setting.range.lowerBound) to \(setting.range.upperBound)"
    }
    return nil
  }
}

extension OnwardBounds {
  /// The bounds by name, as a command line sets them.
  public enum Setting: String, Hashable, Sendable, CaseIterable {
    /// ``OnwardBounds/stepsMax``.
    case steps
    /// ``OnwardBounds/termsMax``.
    case terms
    /// ``OnwardBounds/proposalsMax``.
    case proposals
    /// ``OnwardBounds/crashesMax``.
    case crashes
    /// ``OnwardBounds/restartsMax``.
    case restarts
    /// ``OnwardBounds/heartbeatsMax``.
    case heartbeats
    /// ``OnwardBounds/readsMax``.
    case reads
    /// ``OnwardBounds/changesMax``.
    case changes
    /// ``OnwardBounds/ticksMax``.
    case ticks

    /// What may be asked for. Beyond it a search would not end.
    public var range: ClosedRange<Int> { self == .steps ? 1...64 : 0...15 }

    /// What it bounds.
    public var help: String {
      switch self {
      case .steps: "the most steps in a schedule"
      case .terms: "how many terms higher campaigns may lead"
      case .proposals: "the most proposals"
      case .crashes: "the most crashes with a restart"
      case .restarts: "how often nodes that are down start again"
      case .heartbeats: "the most rounds of heartbeats"
      case .reads: "the most linearizable reads"
      case .changes: "the most changes of the membership"
      case .ticks: "the most ticks of single clocks"
      }
    }
  }

  /// A bound by its name.
  public subscript(_ setting: Setting) -> Int {
    get { self[keyPath: Self.field(of: setting)] }
    set { self[keyPath: Self.field(of: setting)] = newValue }
  }

  private static func field(of setting: Setting) -> WritableKeyPath<OnwardBounds, Int> {
    switch setting {
    case .steps: \.stepsMax
    case .terms: \.termsMax
    case .proposals: \.proposalsMax
    case .crashes: \.crashesMax
    case .restarts: \.restartsMax
    case .heartbeats: \.heartbeatsMax
    case .reads: \.readsMax
    case .changes: \.changesMax
    case .ticks: \.ticksMax
    }
  }
}

extension OnwardBounds: CustomStringConvertible {
  /// `steps ≤ 8, terms ≤ 1, …`.
  public var description: String { Setting.allCases.map { "\($0.rawValue) ≤ \(self[$0])" }.joined(separator: ", ") }
}
