import Raft
import Simulation

extension Release {
  /// The rules of a file that a person wrote and that names none. Later changes can alter its events, so they need the word `rules`.
  package static let ofUnmarkedFiles: Release = .release11

  /// The rules of a run that the program stored without naming any. The simulators of 0.11 and earlier all ran these.
  static let ofUnmarkedRuns: Release = .release10

  /// The values of the word `rules`.
  static let ofClusterLines: [Release] = [.ofUnmarkedRuns, .ofUnmarkedFiles, .release12, .release13, .current]
}

extension ClusterSettings {
  /// The settings of an empty `cluster` line.
  static func unnamed(rules: Release = .ofUnmarkedFiles) -> ClusterSettings {
    var settings = ClusterSettings()
    settings.rules = rules
    return settings
  }
}
