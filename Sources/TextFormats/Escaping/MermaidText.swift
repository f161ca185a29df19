/// Escapes text for a message or a note in a Mermaid sequence diagram.
public enum MermaidText {
  /// These start or end statements, entities, comments, HTML, math or a Markdown fence. Mermaid uses the last two in its own placeholders.
  private static let reserved: Set<Unicode.Scalar> = Set("#;%<>&$`\\\u{FB02}\u{B6}".unicodeScalars)

  /// One line in which reserved scalars are numeric entities, such as `#59;`.
  public static func escaped(_ text: String) -> String {
    let words: [[Unicode.Scalar]] = Array(text.unicodeScalars).split(omittingEmptySubsequences: false) { $0.properties.isWhitespace }
      .map { Array($0) }
    return words.map(escapedWord).joined(separator: " ")
  }

  private static func escapedWord(_ word: [Unicode.Scalar]) -> String {
    // The bare word "end" can close a block.
    let isEnd: Bool = word.map { $0.value | 0x20 } == [0x65, 0x6E, 0x64]
    var result: String = ""
    for (position, scalar) in word.enumerated() {
      // Mermaid mistakes "style…:#…;" for CSS and drops the semicolon.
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
