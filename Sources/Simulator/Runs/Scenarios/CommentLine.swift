import TextFormats

/// A line of a scenario that has only a comment.
struct CommentLine {
  let text: String

  init?(_ line: String) {
    guard SourceText.trimmed(line).unicodeScalars.first == "#" else { return nil }
    let comment = Scenario.comment(in: line) ?? ""
    text = SourceText.trimmed(comment.unicodeScalars.map { $0 == "\t" ? " " : $0 })
  }

  /// False for an empty line, and for an underline or a row of dashes.
  var hasWords: Bool { text.contains { $0.isLetter || $0.isNumber } }

  /// Later letters are the usual values, as in `(x)`.
  private static let listLetters: [String] = ["a", "b", "c", "d", "e", "f", "g", "h", "i", "ii", "iii", "iv"]

  /// Whether it starts with a bullet, or with a label such as `2.`, `b)` or `(ii)`.
  var isListItem: Bool {
    var marker = Array(text.unicodeScalars.prefix { $0 != " " })[...]
    if ["-", "*", "+", "•", "–"].contains(SourceText.string(marker)) { return true }
    guard let sign = marker.popLast(), sign == "." || sign == ")" else { return false }
    if sign == ")" && marker.first == "(" { marker.removeFirst() }
    let isNumber = !marker.isEmpty && marker.allSatisfy(ScalarScanner.isDigit)
    return isNumber || Self.listLetters.contains(SourceText.string(marker).lowercased())
  }

  /// Whether it is a command that has been commented out. `Heal`, `settle.` and `crash the leader` are also valid, but read as prose.
  var isCommand: Bool {
    guard let words = try? Token.words(of: text), let verb = words.first?.keyword, verb == words[0].text else { return false }
    if verb == "show" { return words.count == 2 && ScriptLines.showWords.contains(words[1].text) }
    let isProse = text.utf8.last == UInt8(ascii: ".") || words.contains { $0.keyword == "the" }
    return !isProse && Verbs.named(verb) != nil && (try? Command.parse(words)) != nil
  }
}
