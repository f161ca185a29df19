import Simulation

/// The protocols that are compared.
package enum TrackMode: String, Hashable, Sendable {
  /// Raft without the fast track.
  case classic
  /// Fast Raft as published: the leader waits for a classic quorum of votes before it appends.
  case fast
  /// Fast Raft with eager append (rule E1).
  case eager
  /// Fast Raft with the optional settings of `ProtocolRules.tune()`.
  case tuned
  /// Tuned, with direct commits (rule E6) but without fast proposals, so that the proposer counts only acknowledgements.
  case acks
  /// Tuned, with direct commits by acknowledgements or by votes.
  case direct
  /// The settings of `Config.recommended(id:)`.
  case recommended
  /// The same with fast proposals suspended: direct commits alone.
  case suspended

  /// The modes that a report shows unless it is asked for more.
  package static let main: [TrackMode] = [.classic, .fast, .suspended, .recommended]

  /// The name in a report's text. JSON has the raw value.
  package var name: String {
    switch self {
    case .fast: ComparedMode.paper.name
    case .suspended: ComparedMode.directOnly.name
    default: rawValue
    }
  }

  /// The modes in which the proposer learns of its commit from the leader.
  package static let indirect: [TrackMode] = [.classic, .fast, .eager, .tuned]

  /// The settings of a cluster that is measured in this mode, apart from its network.
  var settings: ClusterSettings {
    var settings = ClusterSettings(fastPath: self != .classic)
    switch self {
    case .classic, .fast: break
    case .eager: settings.options[.eager] = true
    case .tuned, .acks, .direct: settings.options = .tuned
    case .recommended, .suspended: settings.adoptRecommended()
    }
    settings.options[.direct] = !Self.indirect.contains(self)
    settings.recordsDecisions = false
    settings.yieldsUnderContention = self != .fast
    return settings
  }
}

extension ClusterSettings {
  /// The classic cluster that these settings are compared with.
  var withoutFastTrack: ClusterSettings {
    var settings = self
    settings.fastPath = false
    settings.options[.eager] = false
    settings.options[.direct] = false
    settings.options[.moveLosers] = false
    settings.mutants = []
    return settings
  }
}
