import Raft
import Runs
import Simulation
import TextFormats

/// Short definitions of the terms that the program uses.
package struct Glossary: Hashable, Sendable {
  package struct Entry: Hashable, Sendable {
    package var word: String
    package var aliases: [String]
    package var text: String
    package var related: [String]
    package var rules: [Rule]

    /// The word and its aliases, with a message under the names of both etcd/raft and the Raft paper.
    package var names: [String] {
      let own = [word] + aliases
      return own + own.compactMap { MessageNames.paper.replacements[$0] }
    }

    /// Returns the rules to cite for this term. Without the fast track, only rules of classic Raft are cited.
    package func rules(fastPath: Bool) -> [Rule] {
      var cited: [Rule] = []
      for rule in rules.compactMap({ fastPath ? $0 : $0.ofRaft }) where !cited.contains(rule) { cited.append(rule) }
      return cited
    }

    init(_ word: String, aliases: [String] = [], _ text: String, related: [String] = [], rules: [Rule] = []) {
      self.word = word
      self.aliases = aliases
      self.text = text
      self.related = related
      self.rules = rules
    }
  }

  /// All entries, in alphabetical order.
  package static let entries: [Entry] = [clusterWords, logWords, stateWords, fastWords, recoveryWords, membershipWords, simulationWords]
    .flatMap { $0 }.sorted { $0.word.lowercased() < $1.word.lowercased() }

  /// Looks up a term or a rule, ignoring case, spaces and hyphens.
  package static func entry(for asked: String) -> Entry? {
    // The glossary uses etcd/raft's message names (MsgApp), but the user may type the Raft paper's (AppendEntries).
    let wanted = folded(asked)
    if let found = named(wanted) ?? MessageNames.kind(asked).flatMap({ named(folded("\($0)")) }) { return found }
    if let mutant = Mutant.named(asked.replacing(text: "break=", with: "")) { return entry(for: mutant) }
    if wanted.hasSuffix("s"), let found = entry(for: String(wanted.dropLast())) { return found }
    guard let rule = Rule(name: wanted) else { return nil }
    if let sources = rule.sources { return Entry("rule: \(rule.name)", "\(rule.citation) Sources: \(sources).") }
    return Entry("rule \(rule.name)", rule.citation)
  }

  private static func entry(for mutant: Mutant) -> Entry {
    var text = "With break=\(mutant.name), \(mutant.title). The risk is that \(mutant.consequence)."
    if BuiltInScenario.named(mutant.scenarioName) != nil { text += " To watch that happen, type :open \(mutant.scenarioName)." }
    return Entry(mutant.name, ([text] + mutant.switchedOff.prefix(1).map { $0.citation }).joined(separator: "\n\n"))
  }

  private static func named(_ wanted: String) -> Entry? {
    entries.first { entry in ([entry.word] + entry.aliases).contains { folded($0) == wanted } }
  }

  /// Returns the glossary terms that start with the typed text, followed by those that contain it. Used for completion and for "did you
  /// mean" hints.
  package static func suggestions(for typed: String) -> [String] {
    let wanted = folded(typed)
    let beginning = entries.filter { folded($0.word).hasPrefix(wanted) }
    let containing = entries.filter { !folded($0.word).hasPrefix(wanted) && folded($0.word).contains(text: wanted) }
    let rules = Rule.allCases.filter { $0.isOfRaft && folded($0.name).contains(text: wanted) }.map { $0.name }
    let words = (beginning + containing).map { $0.word }
    // Hardly anyone is looking for these before they have typed a digit.
    let mutants = Mutant.all.compactMap { $0.number }.filter { wanted.count > 1 && folded($0).hasPrefix(wanted) }
    return words + rules.filter { !words.contains($0) } + mutants
  }

  private static func folded(_ text: String) -> String {
    text.lowercased().filter { !$0.isWhitespace && $0 != "-" && $0 != "_" }
  }
}
