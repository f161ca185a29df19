/// Why a line is not a valid event.
struct LineError: Error {
  let cause: String
  /// Whether the line is not valid JSON, as happens when two threads print at once. Otherwise the print statement is wrong.
  let isGarbled: Bool
  let isIndexBelowOne: Bool

  init(_ cause: String, isGarbled: Bool = false, isIndexBelowOne: Bool = false) {
    self.cause = cause
    self.isGarbled = isGarbled
    self.isIndexBelowOne = isIndexBelowOne
  }
}

/// The type and byte range of a JSON value within its line.
struct JSONSpan {
  enum Kind: UInt8 {
    case string = 1
    case number, object, array, null, `true`, `false`
  }

  var kind: Kind
  /// The offset of the value's first byte. For a string, `start..<end` excludes the quotes.
  var start: Int
  var end: Int
  var hasEscapes: Bool = false
}

extension JSONSpan {
  /// The span in one word that is never 0. An offset fits into 24 bits, because a line has at most 1 MiB.
  var packed: UInt64 { UInt64(kind.rawValue) | (hasEscapes ? 0x100 : 0) | UInt64(start) << 16 | UInt64(end) << 40 }

  init?(packed: UInt64) {
    guard let kind = Kind(rawValue: UInt8(packed & 0xFF)) else { return nil }
    self.init(kind: kind, start: Int(packed >> 16 & 0xFF_FFFF), end: Int(packed >> 40), hasEscapes: packed & 0x100 != 0)
  }
}

/// Locates the values in one line of JSON without decoding them.
///
/// `JSONDecoder` is unsuitable: the object may be surrounded by other text, keys are case-insensitive, and strings may be invalid UTF-8.
/// The members before a syntax error are also needed, because they identify the node whose event was lost.
struct JSONScanner {
  let bytes: UnsafeRawBufferPointer

  /// The byte at a position, or 0 past the end.
  subscript(position: Int) -> UInt8 { position < bytes.count ? bytes[position] : 0 }

  func slice(_ start: Int, _ end: Int) -> UnsafeRawBufferPointer { UnsafeRawBufferPointer(rebasing: bytes[start..<end]) }

  func skippingSpace(_ start: Int) -> Int {
    var position: Int = start
    while position < bytes.count, bytes[position] == 0x20 || bytes[position] == 0x09 || bytes[position] == 0x0D { position += 1 }
    return position
  }

  /// Calls `visit` for each item of the array or object that begins at `start`. The key is nil for array elements.
  ///
  /// - Returns: The position after the closing bracket or brace.
  @discardableResult
  func scan(at start: Int, depth: Int = 0, _ visit: (_ key: JSONSpan?, _ value: JSONSpan) -> Void) throws(LineError) -> Int {
    guard depth < TraceLimits.nesting else {
      throw LineError("the JSON is nested more than \(TraceLimits.nesting) levels deep", isGarbled: true)
    }
    let isObject: Bool = self[start] != UInt8(ascii: "[")
    let close: UInt8 = isObject ? UInt8(ascii: "}") : UInt8(ascii: "]")
    var position: Int = skippingSpace(start + 1)
    if self[position] == close { return position + 1 }
    while true {
      var key: JSONSpan?
      if isObject {
        guard self[position] == UInt8(ascii: "\"") else { throw expected("a key in double quotes", at: position) }
        key = try string(at: &position)
        position = skippingSpace(position)
        guard self[position] == UInt8(ascii: ":") else { throw expected("a colon", at: position) }
        position = skippingSpace(position + 1)
      }
      let value: JSONSpan = try value(at: &position, depth: depth)
      position = skippingSpace(position)
      guard self[position] == close || self[position] == UInt8(ascii: ",") else {
        throw expected("a comma or \(isObject ? "}" : "]")", at: position)
      }
      visit(key, value)
      if self[position] == close { return position + 1 }
      position = skippingSpace(position + 1)
    }
  }

  /// The members or elements of a value that has already been scanned.
  func children(of span: JSONSpan) -> [(key: JSONSpan?, value: JSONSpan)] {
    var children: [(key: JSONSpan?, value: JSONSpan)] = []
    if span.kind == .object || span.kind == .array { _ = try? scan(at: span.start) { children.append(($0, $1)) } }
    return children
  }

  private func value(at position: inout Int, depth: Int) throws(LineError) -> JSONSpan {
    let start: Int = position
    let first: UInt8 = self[position]
    if first == UInt8(ascii: "\"") { return try string(at: &position) }
    if first == UInt8(ascii: "{") || first == UInt8(ascii: "[") {
      position = try scan(at: start, depth: depth + 1) { _, _ in }
      return JSONSpan(kind: first == UInt8(ascii: "{") ? .object : .array, start: start, end: position)
    }
    while Self.isWordByte(self[position]) { position += 1 }
    var span = JSONSpan(kind: .number, start: start, end: position)
    if first &- 0x30 < 10 || first == UInt8(ascii: "-") { return span }
    switch String(decoding: slice(start, position), as: UTF8.self) {
    case "null": span.kind = .null
    case "true": span.kind = .true
    case "false": span.kind = .false
    // Python's JSON encoder writes these, although they are not valid JSON.
    case "NaN", "Infinity": break
    default: throw expected("a value", at: position == bytes.count ? position : start)
    }
    return span
  }

  static func isWordByte(_ byte: UInt8) -> Bool {
    byte &- 0x30 < 10 || (byte | 0x20) &- 0x61 < 26 || byte == 0x2B || byte == 0x2D || byte == 0x2E
  }

  func string(at position: inout Int) throws(LineError) -> JSONSpan {
    var span = JSONSpan(kind: .string, start: position + 1, end: position + 1)
    while span.end < bytes.count && bytes[span.end] != 0x22 {
      if bytes[span.end] == 0x5C { (span.hasEscapes, span.end) = (true, span.end + 1) }
      span.end += 1
    }
    guard span.end < bytes.count else { throw expected("a closing quote", at: bytes.count) }
    position = span.end + 1
    return span
  }

  private func expected(_ what: String, at position: Int) -> LineError {
    let cause: String = "invalid JSON at byte \(position + 1); expected \(what)"
    return LineError(position >= bytes.count ? "the line ends inside its JSON object" : cause, isGarbled: true)
  }
}

extension JSONScanner {
  /// Parses an integer, which may be written as `5`, `5.0` or `"5"`.
  func integer(_ span: JSONSpan) -> Int64? {
    guard span.kind == .number || span.kind == .string else { return nil }
    var value: Int64 = 0
    var position: Int = span.start
    while position < span.end && position - span.start < 18 && bytes[position] &- 0x30 < 10 {
      value = value * 10 + Int64(bytes[position] - 0x30)
      position += 1
    }
    if position == span.end { return position > span.start ? value : nil }
    let text = String(decoding: slice(span.start, span.end), as: UTF8.self)
    return Int64(text) ?? Double(text).flatMap { Int64(exactly: $0) }
  }

  func double(_ span: JSONSpan) -> Double? {
    guard span.kind == .number else { return nil }
    return integer(span).map { Double($0) } ?? Double(String(decoding: slice(span.start, span.end), as: UTF8.self))
  }

  /// Returns the unescaped contents of a string. Any other value is returned in a canonical form, so that whitespace and key order do not
  /// affect comparisons.
  func text(_ span: JSONSpan) -> [UInt8] { span.kind == .string ? unescaped(span) : canonical(span) }

  func string(_ span: JSONSpan) -> String { String(decoding: text(span), as: UTF8.self) }

  private func canonical(_ span: JSONSpan) -> [UInt8] {
    switch span.kind {
    case .string: return [0x22] + unescaped(span) + [0x22]
    case .number: return Self.decimal(Array(slice(span.start, span.end)))
    case .null, .true, .false: return Array(slice(span.start, span.end))
    case .array, .object:
      var parts: [[UInt8]] = children(of: span).map { (key: JSONSpan?, value: JSONSpan) -> [UInt8] in
        key.map { canonical($0) + [0x3A] + canonical(value) } ?? canonical(value)
      }
      if span.kind == .object { parts.sort { $0.lexicographicallyPrecedes($1) } }
      return [bytes[span.start]] + Array(parts.joined(separator: [0x2C])) + [bytes[span.end - 1]]
    }
  }

  /// Writes a number without an exponent or needless zeros, so that `0.00001` and `1e-05` are equal. It loses no digits, as a `Double` would.
  private static func decimal(_ text: [UInt8]) -> [UInt8] {
    let sign: [UInt8] = text.first == 0x2D ? [0x2D] : []
    let parts: [ArraySlice<UInt8>] = text.dropFirst(sign.count).split(omittingEmptySubsequences: false) { $0 | 0x20 == 0x65 }
    var digits: [UInt8] = parts[0].filter { $0 != 0x2E }
    guard parts.count <= 2, !digits.isEmpty, digits.allSatisfy({ $0 &- 0x30 < 10 }),
      let exponent = parts.count == 1 ? 0 : Int(String(decoding: parts[1], as: UTF8.self)), (-400...400).contains(exponent)
    else { return text }
    let leading: Int = digits.prefix { $0 == 0x30 }.count
    let point: Int = parts[0].prefix { $0 != 0x2E }.count + exponent - leading
    digits.removeFirst(leading)
    while digits.last == 0x30 { digits.removeLast() }
    if digits.isEmpty { return [0x30] }
    let zeros: [UInt8] = Array(repeating: 0x30, count: point <= 0 ? -point : max(point - digits.count, 0))
    if point <= 0 { return sign + [0x30, 0x2E] + zeros + digits }
    if point < digits.count { digits.insert(0x2E, at: point) }
    return sign + digits + zeros
  }

  private func unescaped(_ span: JSONSpan) -> [UInt8] {
    guard span.hasEscapes else { return Array(slice(span.start, span.end)) }
    let controls: [Unicode.Scalar: UInt8] = ["n": 0x0A, "r": 0x0D, "t": 0x09, "b": 0x08, "f": 0x0C]
    var result: [UInt8] = []
    var position: Int = span.start
    while position < span.end {
      // Consecutive \u escapes are decoded together, because two of them may form a surrogate pair.
      var units: [UInt16] = []
      while position + 6 <= span.end, bytes[position] == 0x5C, bytes[position + 1] == UInt8(ascii: "u"),
        let unit = UInt16(String(decoding: slice(position + 2, position + 6), as: UTF8.self), radix: 16)
      {
        units.append(unit)
        position += 6
      }
      if !units.isEmpty {
        result += String(decoding: units, as: UTF16.self).utf8
      } else if bytes[position] == 0x5C {
        result.append(controls[Unicode.Scalar(self[position + 1])] ?? self[position + 1])
        position += 2
      } else {
        result.append(bytes[position])
        position += 1
      }
    }
    return result
  }
}
