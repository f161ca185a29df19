extension StringProtocol {
  /// Whether both texts have the same bytes. `==` also takes a letter with a combining mark for the letter that has it built in.
  func hasSameBytes(as other: some StringProtocol) -> Bool { utf8.elementsEqual(other.utf8) }

  /// Whether the text begins with these bytes, whatever letter they are part of.
  func beginsWithBytes(of prefix: StaticString) -> Bool { prefix.withUTF8Buffer { utf8.starts(with: $0) } }
}

extension String {
  /// Whether the text ends with this byte.
  func ends(with byte: UInt8) -> Bool { utf8.last == byte }
}
