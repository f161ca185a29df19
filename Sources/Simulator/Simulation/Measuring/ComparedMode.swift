/// What the race, its charts, `compare` and the timed trials compare. The raw values are the names in JSON.
package enum ComparedMode: String, Hashable, Sendable {
  /// Raft without the fast track.
  case classic
  /// Fast Raft as published: the leader waits for a classic quorum of votes before it appends.
  case paper = "fast"
  /// Fast Raft with eager append (rule E1).
  case eager
  /// Fast Raft with the optional settings of `ProtocolRules.tune()`.
  case tuned
  /// Tuned, with direct commits (rule E6) but without fast proposals, so that the proposer counts only acknowledgements.
  case acks
  /// Tuned, with direct commits by acknowledgements or by votes.
  case direct
  /// The recommended settings with fast proposals suspended. Only the difference between those two is the fast track's doing.
  case directOnly = "suspended"
  /// The settings of `Config.recommended(id:)`.
  case recommended
  /// The user's settings, if they are none of the main modes.
  case custom

  /// The modes that a race has, and that a report shows unless it is asked for more.
  package static let main: [ComparedMode] = [.classic, .paper, .directOnly, .recommended]

  /// The modes in which the proposer learns of its commit from the leader.
  package static let indirect: [ComparedMode] = [.classic, .paper, .eager, .tuned]

  /// The mode of a cluster that has the fast track.
  package init(of settings: ClusterSettings) {
    let isPaper = settings.options.filter { $0.needsFastTrack } == [] && !settings.yieldsUnderContention
    let isRecommended = settings.options.isRecommended && settings.yieldsUnderContention
    guard settings.mutants.isEmpty, isPaper || isRecommended else {
      self = .custom
      return
    }
    self = isPaper ? .paper : .recommended
  }

  /// The main modes, and the cluster's own if it is none of them.
  package static func all(for settings: ClusterSettings) -> [ComparedMode] {
    ComparedMode(of: settings) == .custom ? main + [.custom] : main
  }

  package var suspendsFastProposals: Bool { self == .acks || self == .directOnly }

  /// A cluster's settings in this mode. Those of its elections stay, so that every mode has the same leader.
  package func settings(from own: ClusterSettings) -> ClusterSettings {
    var settings = own
    switch self {
    case .custom: return own
    case .classic: return own.withoutFastTrack
    case .paper: settings.adoptPapersRules()
    case .eager, .tuned, .acks, .direct:
      settings.adoptPapersRules()
      settings.options.formUnion(self == .eager ? [.eager] : .tuned)
      settings.options[.direct] = !Self.indirect.contains(self)
    case .directOnly, .recommended:
      settings.options.formUnion(OptionalSettings.recommended.filter { $0.needsFastTrack })
      settings.options[.avoidDelays] = true
    }
    settings.yieldsUnderContention = self != .paper
    settings.mutants = []
    return settings
  }

  /// The settings of a cluster that is measured in this mode, if there is no user's cluster to start from.
  package var standardSettings: ClusterSettings {
    var base = ClusterSettings()
    base.recordsDecisions = false
    if self == .directOnly || self == .recommended { base.adoptRecommended() }
    return settings(from: base)
  }
}

extension ClusterSettings {
  /// The classic cluster that these settings are compared with.
  package var withoutFastTrack: ClusterSettings {
    var settings = self
    settings.fastPath = false
    settings.options[.eager] = false
    settings.options[.direct] = false
    settings.options[.moveLosers] = false
    settings.mutants = []
    return settings
  }

  /// Leaves out every improvement of the fast track.
  package mutating func adoptPapersRules() {
    options = options.filter { !$0.needsFastTrack }
    yieldsUnderContention = false
  }
}
