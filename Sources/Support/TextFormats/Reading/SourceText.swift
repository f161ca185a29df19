/// Decodes and splits the text of scenario, lesson, theme and configuration files.
///
/// It works on Unicode scalars, because a `Character` merges a delimiter with an adjacent combining mark.
package enum SourceText {
  /// Why bytes could not be decoded.
  package struct DecodingError: Error, Hashable, Sendable {
    package static let notText = DecodingError(line: nil, problem: "not a text file (if it is one, save it as UTF-8)")

    /// The line number of the first invalid byte, or nil for a binary file.
    package let line: Int?
    package let problem: String
  }

  /// Decodes UTF-8, or UTF-16 with a byte order mark. Any other encoding is refused, because a guess would misread some alphabets.
  package static func decode(_ bytes: [UInt8]) throws(DecodingError) -> String {
    let encoding = TextEncoding(ofFileStartingWith: bytes)
    if encoding != .utf8 {
      let units: [UInt16] = encoding.codeUnits(of: bytes)
      guard bytes.count % 2 == 0, !units.contains(0), let text = String(validating: units, as: UTF16.self) else { throw .notText }
      return withoutByteOrderMark(text)
    }
    if bytes.contains(0) { throw .notText }
    if let text = String(validating: bytes, as: UTF8.self) { return withoutByteOrderMark(text) }
    let validCount: Int = zip(bytes, String(decoding: bytes, as: UTF8.self).utf8).prefix { $0 == $1 }.count
    let line: Int = lines(of: String(decoding: bytes[..<validCount], as: UTF8.self)).count
    throw DecodingError(line: line, problem: "not valid UTF-8; save the file as UTF-8")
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

  /// Removes the escape sequences with which a command-line tool colours its output.
  package static func withoutColours(_ text: String) -> String {
    guard text.utf8.contains(0x1B) else { return text }
    return ScalarScanner.replacing(in: text) { scanner in
      guard scanner.take("\u{1B}[") else { return nil }
      _ = scanner.take { ScalarScanner.isDigit($0) || $0 == ";" }
      return scanner.take("m") ? "" : nil
    }
  }

  /// Quotes text for an error message, putting it on one line and truncating it to 60 scalars.
  package static func excerpt(_ text: String) -> String {
    let scalars: [Unicode.Scalar] = text.unicodeScalars.prefix(61).map { isSpace($0) ? " " : $0 }
    return "\"\(String(String.UnicodeScalarView(scalars.prefix(60))))\(scalars.count > 60 ? "…" : "")\""
  }
}
