extension StringProtocol {
  /// Compares UTF-8 bytes. Unlike `==`, this distinguishes canonically equivalent strings.
  func hasSameBytes(as other: some StringProtocol) -> Bool { utf8.elementsEqual(other.utf8) }

  /// Returns whether the string starts with these bytes, ignoring grapheme cluster boundaries.
  func beginsWithBytes(of prefix: StaticString) -> Bool { prefix.withUTF8Buffer { utf8.starts(with: $0) } }
}

extension String {
  func ends(with byte: UInt8) -> Bool { utf8.last == byte }
}
