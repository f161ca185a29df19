import Raft
import Runs
import TextFormats

/// Compares a statement in a lesson's text with the value that running the lesson produced.
///
/// Letter case and quotes do not matter. Small numbers may be words, nodes may be listed in any style, and logs and no-ops may be written
/// as the screen shows them.
enum LessonClaim {
  private static let numbers: [String] = [
    "zero", "one", "two", "three", "four", "five", "six", "seven", "eight", "nine", "ten", "eleven", "twelve",
  ]

  static func agrees(_ claimed: String, with answer: String) -> Bool {
    if let listed: Set<NodeID> = nodes(in: answer), listed == nodes(in: claimed) { return true }
    if ["[", "("].contains(answer.unicodeScalars.first) && PrintedForms.plainLog(claimed) == PrintedForms.plainLog(answer) { return true }
    if answer == "nobody" && normal(claimed) == "none" { return true }
    let scalars: String.UnicodeScalarView = claimed.unicodeScalars
    let isQuoted: Bool = [scalars.first, scalars.last].allSatisfy { $0.map("\"'`“”„".unicodeScalars.contains) == true }
    return normal(claimed) == normal(answer) || isQuoted && normal(String(scalars.dropFirst().dropLast())) == normal(answer)
  }

  /// Parses a list of nodes such as `S1, S2, and S4` or `S2-S5`. Returns nil if the text is anything else.
  static func nodes(in text: String, acceptingNumbers: Bool = false) -> Set<NodeID>? {
    let words: [String] = Keyword.folded(text).unicodeScalars.split { $0 == "," || SourceText.isSpace($0) }.map { String($0) }
    let nodes: [NodeID?] = words.filter { $0 != "and" && $0 != "&" }.flatMap { (word: String) -> [NodeID?] in
      let ends: [UInt64?] = word.split(atText: "-s", omittingEmptySubsequences: false).map { UInt64($0.suffix(1)) }
      if ends.count == 2, let low = ends[0], let high = ends[1], word == "s\(low)-s\(high)", 0 < low, low < high {
        return (low...high).map { NodeID($0) }
      }
      return [word.hasPrefix("s") ? NodeID(word.dropFirst()) : acceptingNumbers ? NodeID(word) : nil]
    }
    return nodes.isEmpty || nodes.contains(nil) ? nil : Set(nodes.compactMap { $0 })
  }

  private static func normal(_ text: String) -> String {
    let unquoted: String.UnicodeScalarView = text.lowercased().unicodeScalars.filter { $0 != "‘" && $0 != "’" }
    let words: String = unquoted.split(whereSeparator: SourceText.isSpace).map { String($0) }.joined(separator: " ")
    switch words {
    case "no": return "0"
    case "no one", "no node": return "nobody"
    case "a no-op", "the no-op", "no-op": return "·"
    default: return numbers.firstIndex(of: words).map(String.init) ?? words
    }
  }
}
