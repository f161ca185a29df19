extension JSONScanner {
  /// Parses an integer, which may be written as `5`, `5.0` or `"5"`.
  package func integer(_ span: JSONSpan) -> Int64? {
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

  package func double(_ span: JSONSpan) -> Double? {
    guard span.kind == .number else { return nil }
    return integer(span).map { Double($0) } ?? Double(String(decoding: slice(span.start, span.end), as: UTF8.self))
  }

  /// Returns the unescaped contents of a string. Any other value is returned in a canonical form, so that whitespace and key order do not
  /// affect comparisons.
  package func text(_ span: JSONSpan) -> [UInt8] { span.kind == .string ? unescaped(span) : canonical(span) }

  package func string(_ span: JSONSpan) -> String { String(decoding: text(span), as: UTF8.self) }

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
