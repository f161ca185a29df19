/// Decodes and splits the text of scenario, lesson, theme and configuration files.
///
/// It works on Unicode scalars, because a `Character` merges a delimiter with an adjacent combining mark.
package enum SourceText {
  /// Why bytes could not be decoded.
  package struct DecodingError: Error, Hashable, Sendable {
    /// The line number of the first invalid byte, or nil for a binary file.
    package let line: Int?
    package let problem: String
  }

  /// Decodes UTF-8 or UTF-16, with or without a byte order mark.
  package static func decode(_ bytes: [UInt8]) throws(DecodingError) -> String {
    let binary = DecodingError(line: nil, problem: "not a text file")
    if let isBigEndian: Bool = utf16ByteOrder(of: bytes) {
      let units: [UInt16] = stride(from: 0, to: bytes.count - 1, by: 2).map { (offset: Int) -> UInt16 in
        let unit: UInt16 = UInt16(bytes[offset]) | UInt16(bytes[offset + 1]) << 8
        return isBigEndian ? unit.byteSwapped : unit
      }
      guard bytes.count % 2 == 0, !units.contains(0), let text = String(validating: units, as: UTF16.self) else { throw binary }
      return withoutByteOrderMark(text)
    }
    if bytes.contains(0) { throw binary }
    if let text = String(validating: bytes, as: UTF8.self) { return withoutByteOrderMark(text) }
    // A legacy encoding cannot be identified reliably, so report the line instead of guessing.
    let validCount: Int = zip(bytes, String(decoding: bytes, as: UTF8.self).utf8).prefix { $0 == $1 }.count
    let line: Int = lines(of: String(decoding: bytes[..<validCount], as: UTF8.self)).count
    throw DecodingError(line: line, problem: "not valid UTF-8; save the file as UTF-8")
  }

  /// Returns true for big-endian UTF-16, false for little-endian UTF-16, and nil for anything else. Without a byte order mark, UTF-16 is
  /// recognized only if the text starts with two ASCII characters.
  private static func utf16ByteOrder(of bytes: [UInt8]) -> Bool? {
    if bytes.starts(with: [0xFF, 0xFE]) { return false }
    if bytes.starts(with: [0xFE, 0xFF]) { return true }
    let isZero: [Bool] = bytes.prefix(4).map { $0 == 0 }
    if isZero == [false, true, false, true] { return false }
    return isZero == [true, false, true, false] ? true : nil
  }

  private static func withoutByteOrderMark(_ text: String) -> String {
    text.unicodeScalars.first == "\u{FEFF}" ? String(text.unicodeScalars.dropFirst()) : text
  }

  /// Splits text into lines at LF, CRLF and CR, and drops a byte order mark. A trailing line break produces a final empty line.
  ///
  /// Text copied from slides or word processors may use other Unicode line separators, such as U+2028. They count as line breaks only if
  /// the text would otherwise be a single line, because in other text they may be part of a quoted value.
  package static func lines(of text: String) -> [String] {
    let lines: [String] = ordinaryLines(of: text)
    guard lines.dropFirst().allSatisfy({ $0.isEmpty }), lines[0].unicodeScalars.contains(where: isRareLineBreak) else { return lines }
    return lines[0].unicodeScalars.split(omittingEmptySubsequences: false, whereSeparator: isRareLineBreak).map { String($0) }
      + lines.dropFirst()
  }

  /// Splits text into lines at LF, CRLF and CR only, ignoring Unicode's other line separators.
  static func ordinaryLines(of text: String) -> [String] {
    let bytes: [UInt8] = Array(withoutByteOrderMark(text).utf8)
    var lines: [String] = []
    var start: Int = 0
    while let end: Int = bytes[start...].firstIndex(where: { $0 == 0x0A || $0 == 0x0D }) {
      lines.append(String(decoding: bytes[start..<end], as: UTF8.self))
      start = end + lineBreakLength(atStartOf: bytes[end...])
    }
    lines.append(String(decoding: bytes[start...], as: UTF8.self))
    return lines
  }

  private static func lineBreakLength(atStartOf bytes: ArraySlice<UInt8>) -> Int {
    // CR CR LF results from converting a file to CRLF twice.
    if bytes.starts(with: "\r\r\n".utf8) { return 3 }
    return bytes.starts(with: "\r\n".utf8) ? 2 : 1
  }

  /// Returns whether the scalar is an uncommon line break: vertical tab, form feed, next line, line separator or paragraph separator.
  package static func isRareLineBreak(_ scalar: Unicode.Scalar) -> Bool {
    switch scalar.value {
    case 0x0B, 0x0C, 0x85, 0x2028, 0x2029: true
    default: false
    }
  }

  package static func isSpace(_ scalar: Unicode.Scalar) -> Bool {
    scalar.isASCII ? scalar == " " || (0x09...0x0D).contains(scalar.value) : scalar.properties.isWhitespace
  }

  /// Returns whether the scalar is one of the zero-width characters often found in text copied from a web page or a chat.
  package static func isInvisible(_ scalar: Unicode.Scalar) -> Bool {
    switch scalar.value {
    case 0xAD, 0x200B, 0x200E, 0x200F, 0x202A...0x202E, 0x2060, 0x2066...0x2069, 0xFEFF: true
    default: false
    }
  }

  /// Removes white space from both ends, and invisible characters from the start.
  package static func trimmed(_ text: some Sequence<Unicode.Scalar>) -> String { trimmed(string(ArraySlice(text))) }

  package static func trimmed(_ text: String) -> String {
    let scalars: String.UnicodeScalarView = text.unicodeScalars
    guard let first: String.Index = scalars.firstIndex(where: { !isSpace($0) && !isInvisible($0) }),
      let last: String.Index = scalars.lastIndex(where: { !isSpace($0) })
    else { return "" }
    return String(scalars[first...last])
  }

  /// Creates a string from scalars. For long text this is much faster than `String.UnicodeScalarView.init`.
  package static func string(_ scalars: ArraySlice<Unicode.Scalar>) -> String {
    var bytes: [UInt8] = []
    bytes.reserveCapacity(scalars.count)
    for scalar in scalars {
      if scalar.isASCII { bytes.append(UInt8(scalar.value)) } else { bytes += scalar.utf8 }
    }
    return String(decoding: bytes, as: UTF8.self)
  }

  /// Quotes text for an error message, putting it on one line and truncating it to 60 scalars.
  package static func excerpt(_ text: String) -> String {
    let scalars: [Unicode.Scalar] = text.unicodeScalars.prefix(61).map { isSpace($0) ? " " : $0 }
    return "\"\(String(String.UnicodeScalarView(scalars.prefix(60))))\(scalars.count > 60 ? "…" : "")\""
  }
}
