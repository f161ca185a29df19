import Simulation

/// What the race and its charts compare.
package enum ComparedMode: Hashable, Sendable, CaseIterable {
  case classic, paper
  /// The recommended settings with fast proposals suspended. Only the difference between those two is the fast track's doing.
  case directOnly
  case recommended
  /// The user's settings, if they are none of the others.
  case custom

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

  /// The four standard modes, and the cluster's own if it is none of them.
  static func all(for settings: ClusterSettings) -> [ComparedMode] {
    allCases.filter { $0 != .custom || ComparedMode(of: settings) == .custom }
  }

  /// A cluster's settings in this mode. Those of its elections stay, so that every mode has the same leader.
  func settings(from own: ClusterSettings) -> ClusterSettings {
    var settings = own
    switch self {
    case .custom: return own
    case .classic: return own.withoutFastTrack
    case .paper: settings.adoptPapersRules()
    case .directOnly, .recommended:
      settings.options.formUnion(OptionalSettings.recommended.filter { $0.needsFastTrack })
      settings.options[.avoidDelays] = true
      settings.yieldsUnderContention = true
    }
    settings.mutants = []
    return settings
  }

  /// The label of a bar.
  package var name: String {
    switch self {
    case .classic: "classic Raft"
    case .paper: "Fast Raft"
    case .directOnly: "direct only"
    case .recommended: "recommended"
    case .custom: "your settings"
    }
  }

  /// The name within a sentence.
  package var phrase: String {
    switch self {
    case .classic, .paper, .custom: name
    case .directOnly: "direct commits alone"
    case .recommended: "the recommended settings"
    }
  }

  /// Such as `classic Raft wins` or `the recommended settings win`.
  func says(_ verb: String) -> String { "\(phrase) \(inflecting(verb))" }

  func inflecting(_ verb: String) -> String { isProtocol ? verb + "s" : verb }

  /// Such as `in classic Raft`.
  var circumstance: String { (isProtocol ? "in " : "with ") + phrase }

  /// Whether it is named after a protocol, and not after some settings.
  private var isProtocol: Bool { self == .classic || self == .paper }
}

extension ClusterSettings {
  /// Leaves out every improvement of the fast track.
  mutating func adoptPapersRules() {
    options = options.filter { !$0.needsFastTrack }
    yieldsUnderContention = false
  }
}

extension String {
  /// The text with a capital letter at its start.
  var asOpening: String { prefix(1).uppercased() + dropFirst() }
}
