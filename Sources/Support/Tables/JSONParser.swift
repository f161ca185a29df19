import TextFormats

/// Reads JSON as people save it: also with comments, trailing commas, Python's quotes, a code fence, or one value on each line.
package struct JSONParser {
  package struct Problem: Error {
    package let line: Int
    package let cause: String
  }

  private let scalars: [Unicode.Scalar]
  private var position: Int = 0
  private var line: Int = 1

  /// Returns nil if the text does not start as JSON does. Several values become an array.
  package static func document(in lines: [String]) throws(Problem) -> JSONNode? {
    let content = lines.map { $0.hasPrefix("```") ? "" : $0 }
    var parser = JSONParser(scalars: Array(content.joined(separator: "\n").unicodeScalars))
    guard parser.startsDocument else { return nil }
    var values: [JSONNode] = []
    while parser.peek() != nil {
      values.append(try parser.value(depth: 0))
      _ = parser.take(",")
    }
    return values.count == 1 ? values[0] : JSONNode(kind: .array, line: 1, children: values)
  }

  /// A bracket may also start a title, a link or a log's timestamp.
  private var startsDocument: Bool {
    var copy = self
    if copy.take("{") { return copy.peek() == "\"" || copy.peek() == "'" }
    guard copy.take("["), let next = copy.peek() else { return false }
    return "{[\"'".unicodeScalars.contains(next)
  }

  /// Skips white space and comments.
  private mutating func peek() -> Unicode.Scalar? {
    while position < scalars.count {
      let scalar = scalars[position]
      if scalar == "#" || scalars[position...].starts(with: "//".unicodeScalars) {
        position = scalars[position...].firstIndex(of: "\n") ?? scalars.count
        continue
      }
      guard SourceText.isSpace(scalar) else { return scalar }
      if scalar == "\n" { line += 1 }
      position += 1
    }
    return nil
  }

  private mutating func take(_ scalar: Unicode.Scalar) -> Bool {
    guard peek() == scalar else { return false }
    position += 1
    return true
  }

  private func problem(expected: String) -> Problem { Problem(line: line, cause: "not valid JSON; expected \(expected)") }

  private mutating func value(depth: Int) throws(Problem) -> JSONNode {
    guard depth < InputLimits.nesting else { throw problem(expected: "at most \(InputLimits.nesting) levels of nesting") }
    if take("[") { return try container(.array, end: "]", depth: depth) }
    if take("{") { return try container(.object, end: "}", depth: depth) }
    let text = try scalarText()
    return JSONNode(kind: .scalar, line: line, text: text)
  }

  private mutating func container(_ kind: JSONNode.Kind, end: Unicode.Scalar, depth: Int) throws(Problem) -> JSONNode {
    var node = JSONNode(kind: kind, line: line)
    while !take(end) {
      var key = ""
      if kind == .object {
        key = try scalarText()
        guard take(":") else { throw problem(expected: "a colon") }
      }
      var child = try value(depth: depth + 1)
      child.key = key
      node.children.append(child)
      guard take(",") || peek() == end else { throw problem(expected: "a comma or \(String(end))") }
    }
    return node
  }

  private mutating func scalarText() throws(Problem) -> String {
    if take("\"") { return try string(until: "\"") }
    if take("'") { return try string(until: "'") }
    let word = scalars[position...].prefix { !SourceText.isSpace($0) && !",:[]{}".unicodeScalars.contains($0) }
    if word.isEmpty { throw problem(expected: "a value") }
    position = word.endIndex
    let text = SourceText.string(word)
    return text == "null" ? "" : text
  }

  private mutating func string(until quote: Unicode.Scalar) throws(Problem) -> String {
    var units: [UInt16] = []
    while position < scalars.count && scalars[position] != "\n" {
      let scalar = scalars[position]
      position += 1
      if scalar == quote { return String(decoding: units, as: UTF16.self) }
      if scalar == "\\" { units.append(try escapedUnit()) } else { units += scalar.utf16 }
    }
    throw problem(expected: "a closing quote")
  }

  private mutating func escapedUnit() throws(Problem) -> UInt16 {
    guard position < scalars.count else { throw problem(expected: "a closing quote") }
    let letter = scalars[position]
    position += 1
    switch letter {
    case "n": return 0x0A
    case "r": return 0x0D
    case "t", "b", "f": return 0x20
    case "u":
      let digits = scalars[position...].prefix(4)
      guard let unit = UInt16(SourceText.string(digits), radix: 16) else { throw problem(expected: "four hexadecimal digits") }
      position = digits.endIndex
      return unit
    default: return UInt16(clamping: letter.value)
    }
  }
}
