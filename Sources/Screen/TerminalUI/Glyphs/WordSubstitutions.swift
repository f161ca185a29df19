/// A table of word substitutions, such as `MsgVote` to `RequestVote`. Use it only on the program's own fixed text, never on text that may
/// contain a user's words.
package struct WordSubstitutions: Hashable, Sendable {
  /// Maps each word to its replacement.
  package let words: [String: String]
  /// The common prefix of all keys. Most text doesn't contain it and can be skipped quickly.
  private let beginning: [UInt8]

  /// An empty table, which leaves all text unchanged.
  package static let none = WordSubstitutions([:])

  /// Creates a table. Its keys must consist of ASCII letters only.
  package init(_ words: [String: String]) {
    self.words = words
    let first = words.keys.min() ?? ""
    let last = words.keys.max() ?? ""
    beginning = zip(first.utf8, last.utf8).prefix { $0 == $1 }.map { $0.0 }
  }

  /// Applies the substitutions to `text`, matching whole words only.
  package func spell(_ text: String) -> String {
    if words.isEmpty || !text.utf8.contains(sequence: beginning) { return text }
    var result = ""
    var rest = text[...]
    while let start = rest.firstIndex(where: Self.isLetter) {
      let end = rest[start...].firstIndex { !Self.isLetter($0) } ?? rest.endIndex
      result += rest[..<start]
      result += words[String(rest[start..<end])] ?? String(rest[start..<end])
      rest = rest[end...]
    }
    return result + rest
  }

  private static func isLetter(_ character: Character) -> Bool { character.isASCII && character.isLetter }
}

extension String.UTF8View {
  /// Returns whether `sequence` occurs as a contiguous run of bytes.
  fileprivate func contains(sequence: [UInt8]) -> Bool {
    guard let first = sequence.first else { return true }
    var rest = self[...]
    while let start = rest.firstIndex(of: first) {
      rest = rest[start...]
      if rest.starts(with: sequence) { return true }
      rest = rest.dropFirst()
    }
    return false
  }
}
