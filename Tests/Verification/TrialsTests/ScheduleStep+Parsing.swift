import Raft
import Simulation

@testable import Exploration

extension ScheduleStep {
  /// Parses a step in the notation of ``description``, such as `P(S2,2x)` or `win S1{S1 S3} (ties: highest at 2)`. Returns nil if the text
  /// is invalid.
  init?(_ text: String) {
    var text = Substring(text)
    guard let ties = TieWinners.cut(from: &text), let step = MacroStep(String(text)) else { return nil }
    self.init(step, ties: ties)
  }

  /// Parses a schedule with one step per line.
  static func schedule(_ text: String) -> [ScheduleStep]? {
    let lines = text.split(separator: "\n")
    let steps = lines.compactMap { ScheduleStep(String($0)) }
    return steps.count == lines.count ? steps : nil
  }
}

extension MacroStep {
  /// Parses a step in the notation of ``description``. Returns nil if the text is invalid.
  init?(_ text: String) {
    // Split the text into words, dropping the separators. Some steps, such as `S1+2x` and `S3→S2`, can only be recognized by their
    // separator.
    let words = text.split { " (),+→>≤{}".contains($0) }.map(String.init)
    guard let first = words.first, let step = Self.step(text, first, words) else { return nil }
    self = step
  }

  private static func step(_ text: String, _ first: String, _ words: [String]) -> MacroStep? {
    if first == "P", words.count >= 3, let node = node(words[1]), let (index, value) = value(words[2]) {
      return words.count == 3 ? .propose(node, index: index, value: value) : .proposeAndCrash(node, index: index, value: value)
    }
    if first.hasPrefix("AE"), words.count == 4, let term = Int(first.dropFirst(2)), let behind = Int(words[1]), let through = Int(words[2]),
      let node = node(words[3])
    {
      return .replicate(term: term, behind: behind, through: through, to: node)
    }
    let nodes = words.compactMap(node)
    let primes = words.filter { node($0) != nil }.map { word in word.count { $0 == "′" } }
    switch (first, nodes.count) {
    case ("win", 2...) where nodes[0] == nodes[1]:
      let ago = primes.dropFirst(2).enumerated().reduce(0) { $0 | min($1.element, 3) << ($1.offset * 2) }
      return .win(nodes[0], grants: Array(nodes.dropFirst(2)), ago: ago)
    case (_, 1) where words.last == "again": return words.compactMap { Int($0) }.first.map { .campaignAgain(nodes[0], term: $0) }
    case ("persist", 1): return .persist(nodes[0])
    case ("snapshot", 2): return .snapshot(from: nodes[0], to: nodes[1])
    case ("crash", 1): return .restart(nodes[0])
    case ("compact", 1): return .compact(nodes[0])
    case (_, 1) where words.last == "decides": return .decide(nodes[0])
    case (_, 1) where words.last == "reads": return .read(nodes[0])
    case (_, 1) where words.last == "applies": return .apply(nodes[0])
    case (_, 1) where words.last == "members": return .change(leader: nodes[0])
    case (_, 1) where words.last == "campaigns": return .campaign(nodes[0])
    case (_, 1) where text.contains("+"):
      return value(words[words.count - 1]).map { .append(nodes[0], index: $0.index, value: $0.value) }
    case (_, 2) where text.contains("→"): return .answer(nodes[0], candidate: nodes[1], ago: primes[1])
    default: return nil
    }
  }

  private static func node(_ word: String) -> NodeID? { word.hasPrefix("S") ? NodeID(word.dropFirst().prefix { $0 != "′" }) : nil }

  private static func value(_ word: String) -> (index: Int, value: Int)? {
    guard let letter = word.last, let value = ["x", "y", "z"].firstIndex(of: String(letter)), let index = Int(word.dropLast()) else {
      return nil
    }
    return (index, value)
  }
}

extension TieWinners {
  /// Parses and removes the tie-break suffix of a step's text. Returns nil if the suffix is malformed.
  static func cut(from text: inout Substring) -> TieWinners? {
    guard let start = text.firstRange(of: " (ties: ") else { return [] }
    let rest = text[start.upperBound...]
    text = text[..<start.lowerBound]
    if rest == "highest)" { return .everywhere }
    let parts = rest.dropLast().split(separator: ", ", omittingEmptySubsequences: false).map(TieWinners.init(words:))
    return rest.hasSuffix(")") && !parts.contains(nil) ? TieWinners(parts.compactMap { $0 }) : nil
  }

  /// Parses text such as `middle at 2 3`.
  private init?(words: Substring) {
    let isMiddle = words.hasPrefix("middle at ")
    let indexes = words.split(separator: " ").dropFirst(2).map { Int($0) ?? 0 }
    let possible = isMiddle ? Self.middleIndexes : Self.highestIndexes
    guard isMiddle || words.hasPrefix("highest at "), !indexes.isEmpty, indexes.allSatisfy({ possible.contains($0) }) else { return nil }
    self.init(indexes.map { isMiddle ? Self.middle(at: $0) : Self.highest(at: $0) })
  }
}
