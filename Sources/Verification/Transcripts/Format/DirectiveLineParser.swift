/// Parses a directive line byte by byte, as CockroachDB's `datadriven` does. Only a space separates words, but any whitespace before a word
/// is skipped.
struct DirectiveLineParser {
  private static let space = UInt8(ascii: " ")
  private static let equals = UInt8(ascii: "=")
  private static let comma = UInt8(ascii: ",")
  private static let open = UInt8(ascii: "(")
  private static let close = UInt8(ascii: ")")

  private let byteCount: Int
  private var rest: String

  /// A parse error. `column` is a 1-based byte offset.
  struct Failure: Error {
    var column: Int
    var expectation: String
  }

  init(_ line: String) {
    rest = line.trimmed
    byteCount = rest.utf8.count
  }

  /// Returns the command and its arguments. The command is empty for a blank line.
  mutating func parse() throws(Failure) -> (command: String, arguments: [DirectiveArgument]) {
    let command = word { $0 == Self.space }
    rest = rest.trimmed
    var arguments: [DirectiveArgument] = []
    while !rest.isEmpty {
      arguments.append(try argument())
      rest = rest.trimmed
    }
    return (command, arguments)
  }

  private mutating func argument() throws(Failure) -> DirectiveArgument {
    let key = word { $0 == Self.space || $0 == Self.equals }
    if key.isEmpty { throw failure("expected a word") }
    guard rest.utf8.first == Self.equals else { return DirectiveArgument(key: key) }
    drop(1)
    if rest.utf8.first == Self.open { return DirectiveArgument(key: key, values: try list()) }
    // The value may be empty, as in `content=`.
    return DirectiveArgument(key: key, values: [word { $0 == Self.space }])
  }

  /// Parses a parenthesized list, whose values may contain nested parentheses. Leading whitespace is trimmed from a value, but trailing
  /// whitespace is kept.
  private mutating func list() throws(Failure) -> [String] {
    drop(1)
    var values: [String] = []
    while true {
      let length = try lengthOfValue()
      let value = String(rest.utf8.prefix(length))!
      values.append(value)
      let isLast = rest.utf8[rest.utf8.index(rest.startIndex, offsetBy: length)] == Self.close
      drop(length + 1)
      rest = rest.trimmed
      if isLast { return values }
    }
  }

  /// Returns the number of bytes before the comma or closing parenthesis that ends the value.
  private func lengthOfValue() throws(Failure) -> Int {
    var depth = 0
    for (offset, byte) in rest.utf8.enumerated() {
      if depth == 0 && (byte == Self.comma || byte == Self.close) { return offset }
      if byte == Self.open { depth += 1 }
      if byte == Self.close { depth -= 1 }
    }
    throw Failure(column: byteCount + 1, expectation: "expected )")
  }

  private mutating func word(until ends: (UInt8) -> Bool) -> String {
    let end = rest.utf8.firstIndex(where: ends) ?? rest.endIndex
    let word = String(rest[..<end])
    rest = String(rest[end...])
    return word
  }

  /// Drops `count` bytes. The cut must be next to an ASCII character so that it falls on a scalar boundary.
  private mutating func drop(_ count: Int) { rest = String(rest[rest.utf8.index(rest.startIndex, offsetBy: count)...]) }

  private func failure(_ expectation: String) -> Failure {
    Failure(column: byteCount - rest.utf8.count + 1, expectation: expectation)
  }
}
