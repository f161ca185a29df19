import RaftSession

/// What the words of this program mean, each in a few sentences.
public struct Glossary: Hashable, Sendable {
  /// One word.
  public struct Entry: Hashable, Sendable {
    /// The word, as people look it up.
    public var word: String
    /// Other names for the same.
    public var aliases: [String]
    /// What it means.
    public var text: String
    /// Words that belong to it.
    public var related: [String]
    /// The rules that it comes from.
    public var rules: [Rule]

    /// The rules to cite in a cluster: without the fast track only those of Raft itself.
    public func rules(fastPath: Bool) -> [Rule] {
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

  /// All words, in alphabetical order.
  public static let entries: [Entry] = (clusterWords + logWords + fastWords + recoveryWords + membershipWords + simulationWords)
    .sorted { $0.word < $1.word }

  /// The word that is asked for, whatever its capital letters, spaces and hyphens; a rule's number or name gives the rule.
  public static func entry(for asked: String) -> Entry? {
    // Entries know messages by etcd/raft's names; people may ask by the paper's.
    let wanted = folded(asked)
    if let found = named(wanted) ?? MessageNames.kind(asked).flatMap({ named(folded("\($0)")) }) { return found }
    if wanted.hasSuffix("s"), let found = entry(for: String(wanted.dropLast())) { return found }
    guard let rule = Rule(name: wanted) else { return nil }
    if let sources = rule.sources { return Entry("rule: \(rule.name)", "\(rule.citation) It stands in: \(sources).") }
    return Entry("rule \(rule.name)", rule.citation, rules: [rule])
  }

  private static func named(_ wanted: String) -> Entry? {
    entries.first { entry in ([entry.word] + entry.aliases).contains { folded($0) == wanted } }
  }

  /// Words that begin with what was typed, or else contain it: for completion, and for "did you mean".
  public static func suggestions(for typed: String) -> [String] {
    let wanted = folded(typed)
    let beginning = entries.filter { folded($0.word).hasPrefix(wanted) }
    let containing = entries.filter { !folded($0.word).hasPrefix(wanted) && folded($0.word).contains(wanted) }
    let rules = Rule.allCases.filter { $0.isOfRaft && folded($0.name).contains(wanted) }.map(\.name)
    let words = (beginning + containing).map(\.word)
    return words + rules.filter { !words.contains($0) }
  }

  private static func folded(_ text: String) -> String {
    text.lowercased().filter { !$0.isWhitespace && $0 != "-" && $0 != "_" }
  }
}
