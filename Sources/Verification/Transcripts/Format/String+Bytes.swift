extension StringProtocol {
  /// Compares UTF-8 bytes. Unlike `==`, this distinguishes canonically equivalent strings.
  func hasSameBytes(as other: some StringProtocol) -> Bool { utf8.elementsEqual(other.utf8) }

  /// Returns whether the string starts with these bytes, ignoring grapheme cluster boundaries.
  func beginsWithBytes(of prefix: StaticString) -> Bool { prefix.withUTF8Buffer { utf8.starts(with: $0) } }
}

extension String {
  func ends(with byte: UInt8) -> Bool { utf8.last == byte }
}

extension StringProtocol {
  /// The string without leading and trailing whitespace.
  ///
  /// Works on Unicode scalars, like Go's `strings.TrimSpace`, so a space followed by a combining mark is still trimmed.
  var trimmed: String {
    let scalars = unicodeScalars
    guard let first = scalars.firstIndex(where: { !$0.properties.isWhitespace }),
      let last = scalars.lastIndex(where: { !$0.properties.isWhitespace })
    else { return "" }
    return String(self[first..<scalars.index(after: last)])
  }
}

extension String {
  /// The lines without their terminators. A trailing newline does not produce an empty last line.
  ///
  /// Splits on bytes because Swift treats CRLF as a single `Character`.
  var lines: [String] {
    var lines = utf8.split(separator: 0x0a, omittingEmptySubsequences: false).map { line in
      String(Substring(line.last == 0x0d ? line.dropLast() : line))
    }
    if lines.last?.isEmpty == true { lines.removeLast() }
    return lines
  }
}
