import TextFormats

/// A word of a heading such as `First name`, `first_name`, `FirstName` or `p50RTTMicros`.
package struct HeadingWord {
  /// The word as it is written.
  package let spelling: String
  /// The word in lower case.
  package let text: String
  /// The spaces and punctuation before it.
  package let gap: String

  package static func words(of heading: String) -> [HeadingWord] {
    let scalars = Array(heading.unicodeScalars)
    var words: [HeadingWord] = []
    var position = 0
    while let start = scalars[position...].firstIndex(where: { isLetter($0) || ScalarScanner.isDigit($0) }) {
      let end = (start + 1..<scalars.count).first { endsWord(at: $0, in: scalars) } ?? scalars.count
      let spelling = SourceText.string(scalars[start..<end])
      words.append(HeadingWord(spelling: spelling, text: Keyword.folded(spelling), gap: SourceText.string(scalars[position..<start])))
      position = end
    }
    return words
  }

  package var isNumber: Bool { text.unicodeScalars.allSatisfy { ScalarScanner.isDigit($0) } }

  private static func endsWord(at position: Int, in scalars: [Unicode.Scalar]) -> Bool {
    let previous = scalars[position - 1]
    let scalar = scalars[position]
    if ScalarScanner.isDigit(previous) { return !ScalarScanner.isDigit(scalar) }
    if !isLetter(scalar) { return true }
    guard isUpper(scalar) else { return false }
    // The last capital of `RTTMicros` starts a word, but that of `RTTs` does not.
    let following = scalars[(position + 1)...].prefix(2).prefix { isLower($0) }
    let startsWord = !following.isEmpty && Array(following) != ["s"]
    return isLower(previous) || (isUpper(previous) && startsWord)
  }

  private static func isLetter(_ scalar: Unicode.Scalar) -> Bool {
    if scalar.isASCII { return isLower(scalar) || isUpper(scalar) }
    let isAccent = (0x300...0x36F).contains(scalar.value)
    return isAccent || scalar.properties.isAlphabetic
  }

  private static func isLower(_ scalar: Unicode.Scalar) -> Bool { scalar.value >= 0x61 && scalar.value <= 0x7A }
  private static func isUpper(_ scalar: Unicode.Scalar) -> Bool { scalar.value >= 0x41 && scalar.value <= 0x5A }
}
