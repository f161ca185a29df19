/// Escapes text for a message or a note in a Mermaid sequence diagram.
package enum MermaidText {
  /// The scalars that must be escaped, because they delimit statements, entities, comments, HTML, math or Markdown fences. U+FB02 and
  /// U+00B6 are included because Mermaid uses them in its internal placeholders.
  private static let reserved: Set<Unicode.Scalar> = Set("#;%<>&$`\\\u{FB02}\u{B6}".unicodeScalars)

  /// Returns the text on one line, with each reserved scalar replaced by a numeric entity such as `#59;`.
  package static func escaped(_ text: String) -> String {
    let words: [[Unicode.Scalar]] = Array(text.unicodeScalars).split(omittingEmptySubsequences: false) { $0.properties.isWhitespace }
      .map { Array($0) }
    return words.map(escapedWord).joined(separator: " ")
  }

  private static func escapedWord(_ word: [Unicode.Scalar]) -> String {
    // Mermaid can read the bare word "end" as closing a block, so escape its first letter.
    let isEnd: Bool = word.map { $0.value | 0x20 } == [0x65, 0x6E, 0x64]
    var result: String = ""
    for (position, scalar) in word.enumerated() {
      // Escape colons inside a word. Otherwise Mermaid mistakes text like "style…:#…;" for CSS and drops the semicolon.
      let isInnerColon: Bool = scalar == ":" && position < word.count - 1
      if reserved.contains(scalar) || isInnerColon || (isEnd && position == 0) {
        result += "#\(scalar.value);"
      } else {
        result.unicodeScalars.append(scalar.isUnsafeToPrint ? "\u{FFFD}" : scalar)
      }
    }
    return result
  }
}
