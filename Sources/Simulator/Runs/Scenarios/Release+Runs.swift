import Raft
import Simulation

extension Release {
  /// The rules of a file that a person wrote and that names none. Later changes can alter its events, so they need the word `rules`.
  package static let ofUnmarkedFiles: Release = .release11

  /// The rules of a run that the program stored without naming any. The simulators of 0.11 and earlier all ran these.
  static let ofUnmarkedRuns: Release = .release10

  /// The oldest rules of a file that has a `given logs` line and names none. That line came with 0.13, and implied its rules.
  static let ofUnmarkedFigures: Release = .release13

  /// The values of the word `rules`.
  static let ofClusterLines: [Release] = [.ofUnmarkedRuns, .ofUnmarkedFiles, .release12, .release13, .current]
}

extension ClusterSettings {
  /// The settings of an empty `cluster` line.
  static func unnamed(rules: Release) -> ClusterSettings {
    var settings = ClusterSettings()
    settings.rules = rules
    return settings
  }
}
