import TextFormats

/// The text of a file that a spreadsheet or a command-line tool may have written.
package struct TableText {
  /// The characters that Windows-1252 has at 0x80 to 0x9F. Elsewhere it agrees with Unicode.
  private static let windowsScalars: [Unicode.Scalar] = Array("€�‚ƒ„…†‡ˆ‰Š‹Œ�Ž��‘’“”•–—˜™š›œ�žŸ".unicodeScalars)
  /// Text has at most one stray zero byte in this many.
  private static let bytesPerZeroMin: Int = 20

  package let text: String
  /// Whether the bytes were neither UTF-8 nor UTF-16, and so were read as Windows-1252, which Excel writes by default.
  package let isLegacy: Bool

  /// Returns nil if the bytes are not text.
  package init?(_ bytes: [UInt8]) {
    if let decoded = try? SourceText.decode(bytes) {
      text = Self.withoutColours(decoded)
      isLegacy = false
      return
    }
    let kept = bytes.filter { $0 != 0 }
    let zeroCount = bytes.count - kept.count
    if let decoded = String(validating: kept, as: UTF8.self), zeroCount * Self.bytesPerZeroMin <= bytes.count {
      text = Self.withoutColours(decoded)
      isLegacy = false
      return
    }
    if zeroCount > 0 { return nil }
    let scalars = bytes.map { (0x80..<0xA0).contains($0) ? Self.windowsScalars[Int($0 - 0x80)] : Unicode.Scalar($0) }
    text = Self.withoutColours(SourceText.string(scalars[...]))
    isLegacy = true
  }

  private static func withoutColours(_ text: String) -> String {
    guard text.utf8.contains(0x1B) else { return text }
    return ScalarScanner.replacing(in: text) { scanner in
      guard scanner.take("\u{1B}[") else { return nil }
      _ = scanner.take { ScalarScanner.isDigit($0) || $0 == ";" }
      return scanner.take("m") ? "" : nil
    }
  }
}
