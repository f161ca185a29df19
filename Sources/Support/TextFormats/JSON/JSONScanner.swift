/// Locates the values in JSON without decoding them.
///
/// `JSONDecoder` is unsuitable: the web page lacks it, a value may be surrounded by other text, and strings may be invalid UTF-8. A trace
/// also needs the members before a syntax error, because they identify the node whose event was lost.
package struct JSONScanner {
  package enum Dialect {
    /// One line of JSON as programs print it.
    case line
    /// JSON as people save it: on several lines, and also with comments, trailing commas, Python's quotes or none.
    case document
  }

  package struct Problem: Error {
    package let position: Int
    package let expected: String
  }

  private static let doubleQuote = UInt8(ascii: "\"")
  private static let lineFeed = UInt8(ascii: "\n")

  package let bytes: UnsafeRawBufferPointer
  private let dialect: Dialect

  package init(bytes: UnsafeRawBufferPointer, dialect: Dialect = .line) {
    self.bytes = bytes
    self.dialect = dialect
  }

  /// The byte at a position, or 0 past the end.
  package subscript(position: Int) -> UInt8 { position < bytes.count ? bytes[position] : 0 }

  package func slice(_ start: Int, _ end: Int) -> UnsafeRawBufferPointer { UnsafeRawBufferPointer(rebasing: bytes[start..<end]) }

  package func skippingSpace(_ start: Int) -> Int {
    var position: Int = start
    while true {
      while position < bytes.count, bytes[position] == 0x20 || bytes[position] == 0x09 || bytes[position] == 0x0D { position += 1 }
      guard dialect == .document, endsLine(at: position) else { return position }
      guard let lineEnd: Int = bytes[position...].firstIndex(of: Self.lineFeed) else { return bytes.count }
      position = lineEnd + 1
    }
  }

  /// Whether a line break or a comment starts here.
  private func endsLine(at position: Int) -> Bool {
    let startsWithSlashes: Bool = self[position] == UInt8(ascii: "/") && self[position + 1] == UInt8(ascii: "/")
    return self[position] == Self.lineFeed || self[position] == UInt8(ascii: "#") || startsWithSlashes
  }

  /// Calls `visit` for each item of the array or object that begins at `start`. The key is nil for array elements.
  ///
  /// - Returns: The position after the closing bracket or brace.
  @discardableResult
  package func scan(at start: Int, depth: Int = 0, _ visit: (_ key: JSONSpan?, _ value: JSONSpan) -> Void) throws(Problem) -> Int {
    guard depth < InputLimits.nesting else { throw Problem(position: start, expected: "at most \(InputLimits.nesting) levels of nesting") }
    let isObject: Bool = self[start] != UInt8(ascii: "[")
    let close: UInt8 = isObject ? UInt8(ascii: "}") : UInt8(ascii: "]")
    var position: Int = skippingSpace(start + 1)
    if self[position] == close { return position + 1 }
    while true {
      let key: JSONSpan? = isObject ? try key(at: &position) : nil
      let value: JSONSpan = try value(at: &position, depth: depth + 1)
      position = skippingSpace(position)
      guard self[position] == close || self[position] == UInt8(ascii: ",") else {
        throw Problem(position: position, expected: "a comma or \(isObject ? "}" : "]")")
      }
      visit(key, value)
      if self[position] == close { return position + 1 }
      position = skippingSpace(position + 1)
      if dialect == .document && self[position] == close { return position + 1 }
    }
  }

  /// The members or elements of a value that has already been scanned.
  package func children(of span: JSONSpan) -> [(key: JSONSpan?, value: JSONSpan)] {
    var children: [(key: JSONSpan?, value: JSONSpan)] = []
    if span.kind == .object || span.kind == .array { _ = try? scan(at: span.start) { children.append(($0, $1)) } }
    return children
  }

  /// Scans a key and its colon.
  private func key(at position: inout Int) throws(Problem) -> JSONSpan {
    guard dialect == .document || self[position] == Self.doubleQuote else {
      throw Problem(position: position, expected: "a key in double quotes")
    }
    let key: JSONSpan = try scalar(at: &position)
    position = skippingSpace(position)
    guard self[position] == UInt8(ascii: ":") else { throw Problem(position: position, expected: "a colon") }
    position = skippingSpace(position + 1)
    return key
  }

  package func value(at position: inout Int, depth: Int = 0) throws(Problem) -> JSONSpan {
    let start: Int = position
    let isObject: Bool = self[start] == UInt8(ascii: "{")
    guard isObject || self[start] == UInt8(ascii: "[") else { return try scalar(at: &position) }
    position = try scan(at: start, depth: depth) { _, _ in }
    return JSONSpan(kind: isObject ? .object : .array, start: start, end: position)
  }

  private func scalar(at position: inout Int) throws(Problem) -> JSONSpan {
    let start: Int = position
    let first: UInt8 = self[start]
    if first == Self.doubleQuote { return try string(at: &position) }
    if dialect == .document && first == UInt8(ascii: "'") { return try string(at: &position, until: first) }
    while dialect == .line ? Self.isWordByte(self[position]) : !Self.endsUnquotedText(self[position]) { position += 1 }
    var span = JSONSpan(kind: .number, start: start, end: position)
    if first &- 0x30 < 10 || first == UInt8(ascii: "-") { return span }
    switch String(decoding: slice(start, position), as: UTF8.self) {
    case "null": span.kind = .null
    case "true": span.kind = .true
    case "false": span.kind = .false
    // Python's JSON encoder writes these, although they are not valid JSON.
    case "NaN", "Infinity": break
    case _ where dialect == .document && position > start: span.kind = .string
    default: throw Problem(position: position == bytes.count ? position : start, expected: "a value")
    }
    return span
  }

  package static func isWordByte(_ byte: UInt8) -> Bool {
    byte &- 0x30 < 10 || (byte | 0x20) &- 0x61 < 26 || byte == 0x2B || byte == 0x2D || byte == 0x2E
  }

  private static func endsUnquotedText(_ byte: UInt8) -> Bool { byte <= 0x20 || ",:[]{}".utf8.contains(byte) }

  /// Scans the string that starts after `position`.
  package func string(at position: inout Int, until quote: UInt8 = 0x22) throws(Problem) -> JSONSpan {
    var span = JSONSpan(kind: .string, start: position + 1, end: position + 1)
    while span.end < bytes.count && bytes[span.end] != quote && bytes[span.end] != Self.lineFeed {
      if bytes[span.end] == UInt8(ascii: "\\") {
        span.hasEscapes = true
        span.end += 1
      }
      span.end += 1
    }
    guard self[span.end] == quote else { throw Problem(position: min(span.end, bytes.count), expected: "a closing quote") }
    position = span.end + 1
    return span
  }
}
