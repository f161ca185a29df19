/// Sanitizes text that is printed directly to the terminal and may include untrusted content from files, tokens or values.
package enum PlainText {
  /// Escapes characters that a terminal would interpret. Control characters other than line feed and tab are written like `\x1b`, and
  /// bidirectional formatting characters like `\u{202e}`.
  ///
  /// - Parameter isDocument: Pass true to replace these characters with U+FFFD instead, for file formats that give a backslash a meaning.
  package static func sanitized(_ text: String, isDocument: Bool = false) -> String {
    if text.utf8.allSatisfy({ ($0 >= 0x20 && $0 < 0x7F) || $0 == 0x0A }) { return text }
    var result = String.UnicodeScalarView()
    for scalar in text.unicodeScalars {
      guard let written = written(scalar) else {
        result.append(scalar)
        continue
      }
      result.append(contentsOf: (isDocument ? "\u{FFFD}" : written).unicodeScalars)
    }
    return String(result)
  }

  /// Returns the escaped form of a scalar that must not reach the terminal, or nil if the scalar is safe.
  private static func written(_ scalar: Unicode.Scalar) -> String? {
    switch scalar.value {
    case 0x09, 0x0A: nil
    case 0x00..<0x20, 0x7F..<0xA0: "\\x" + (scalar.value < 16 ? "0" : "") + String(scalar.value, radix: 16)
    case 0x200E, 0x200F, 0x2028...0x202E, 0x2066...0x2069: "\\u{" + String(scalar.value, radix: 16) + "}"
    default: nil
    }
  }
}
