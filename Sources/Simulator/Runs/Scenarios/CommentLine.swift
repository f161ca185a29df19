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

  /// Whether it starts with a bullet, or with a number such as `2.` or `2)`.
  var isListItem: Bool {
    let marker = text.unicodeScalars.prefix { $0 != " " }
    let sign = String(String.UnicodeScalarView(marker.drop { ("0"..."9").contains($0) }))
    let isNumbered = sign.unicodeScalars.count < marker.count
    return (isNumbered ? [".", ")"] : ["-", "*", "+", "•", "–"]).contains(sign)
  }

  /// Whether it is a command that has been commented out. `Heal`, `settle.` and `crash the leader` are also valid, but read as prose.
  var isCommand: Bool {
    guard let words = try? Token.words(of: text), let verb = words.first?.keyword, verb == words[0].text else { return false }
    if verb == "show" { return words.count == 2 && Exhibit(rawValue: words[1].text) != nil }
    let isProse = text.utf8.last == UInt8(ascii: ".") || words.contains { $0.keyword == "the" }
    return !isProse && Verbs.named(verb) != nil && (try? Command.parse(words)) != nil
  }
}
