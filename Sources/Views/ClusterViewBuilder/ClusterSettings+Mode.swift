import Raft
import Runs
import Simulation

extension ClusterSettings {
  /// The nearest of the three modes, with the settings that differ from it. Longest first.
  package var modeNames: [String] {
    let all = protocolWords
    // A repair only brings the cluster closer to the papers.
    let own = all.filter { word in !OptionalSettings.repairs.enabled.contains { $0.declaration.name == word } }
    guard fastPath else { return Self.names("classic Raft", differences: own.map { "+" + $0 }) }
    let usual = Self.recommendedWords
    let added = own.filter { !usual.contains($0) }.map { "+" + $0 }
    let removed = usual.filter { !all.contains($0) }.map { "-" + $0 }
    if added.count + removed.count < own.count { return Self.names("recommended", differences: added + removed) }
    return Self.names("Fast Raft", differences: own.map { "+" + $0 })
  }

  /// The `cluster` line without the words that every new cluster has.
  package var lineOfNewCluster: String {
    var settings: ClusterSettings = self
    settings.dropsWhenDown = false
    if rules == .current { settings.rules = .ofUnmarkedFiles }
    for repair in OptionalSettings.repairs.enabled { settings.options[repair] = false }
    return settings.line
  }

  private static let recommendedWords: [String] = {
    var settings = ClusterSettings()
    settings.adoptRecommended()
    settings.options[.keepTimer] = false
    return settings.protocolWords
  }()

  /// The words of the `cluster` line that change the protocol.
  private var protocolWords: [String] {
    var words = mutants.isEmpty ? [] : ["break=\(mutants.names)"]
    if options.isTuned { words.append("tuned") }
    words += options.namedSeparately.map { $0.declaration.name }
    if yieldsUnderContention { words.append("yields") }
    if preVote { words.append("prevote") }
    if checkQuorum { words.append("checkquorum") }
    if readsByLease { words.append("lease-reads") }
    return words
  }

  private static func names(_ mode: String, differences: [String]) -> [String] {
    if differences.isEmpty { return [mode] }
    return [([mode] + differences).joined(separator: " "), "\(mode), changed", "custom"]
  }
}
