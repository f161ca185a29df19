/// The mistakes in a text that the parser of TOML does not refuse: it ends the program at them. So they are looked for before it is asked.
enum FatalMistakes {
  private static let newline = UInt8(ascii: "\n")

  /// One of them with its line, counted from 1; nil when the parser may be given the text.
  static func first(in text: String) -> (line: Int, problem: String)? {
    let byteOrderMark = "\u{FEFF}".utf8
    let bytes = Array(text.utf8.dropFirst(text.utf8.starts(with: byteOrderMark) ? byteOrderMark.count : 0))
    if let line = bytes.split(separator: newline, omittingEmptySubsequences: false).firstIndex(where: isBrokenHeader) {
      return (line + 1, "behind [ there is no name; expected is [name]")
    }
    return braceInList(bytes).map { (bytes[..<$0].count { $0 == newline } + 1, "a [ is closed by }; expected is ]") }
  }

  private static func isBrokenHeader(_ line: ArraySlice<UInt8>) -> Bool {
    func isBlank(_ byte: UInt8) -> Bool { byte == UInt8(ascii: " ") || byte == UInt8(ascii: "\t") }
    var rest = line.drop(while: isBlank)
    guard rest.popFirst() == UInt8(ascii: "[") else { return false }
    rest = rest.drop(while: isBlank)
    if rest.first == UInt8(ascii: "[") { rest = rest.dropFirst().drop(while: isBlank) }
    // A name in letters, digits, _ and -, or in quotation marks. Where there is none at all, the parser says so.
    guard let first = rest.first.map({ Character(Unicode.Scalar($0)) }) else { return true }
    return !(first.isASCII && (first.isLetter || first.isNumber)) && !"_-\"']".contains(first)
  }

  /// The position behind the first closing brace whose partner is a square bracket.
  private static func braceInList(_ bytes: [UInt8]) -> Int? {
    var rest = bytes[...]
    var opened: [Unicode.Scalar] = []
    while let byte = rest.popFirst() {
      switch Unicode.Scalar(byte) {
      case "#": rest = rest.drop { $0 != newline }
      case "\"", "'": skipString(begunBy: byte, in: &rest)
      case "[", "{": opened.append(Unicode.Scalar(byte))
      case "]": _ = opened.popLast()
      case "}": if opened.popLast() == "[" { return rest.startIndex }
      default: break
      }
    }
    return nil
  }

  private static func skipString(begunBy quote: UInt8, in rest: inout ArraySlice<UInt8>) {
    let end = Array(repeating: quote, count: rest.starts(with: [quote, quote]) ? 3 : 1)
    rest = rest.dropFirst(end.count - 1)
    while !rest.starts(with: end), let byte = rest.popFirst() {
      if byte == UInt8(ascii: "\\"), quote == UInt8(ascii: "\"") { rest = rest.dropFirst() }
    }
    rest = rest.drop { $0 == quote }
  }
}
