import Foundation

/// Finds phrases that a test expects to be absent, but that could never be present.
///
/// A phrase can occur if it is part of a string of the program, a recorded screen, a test's input or a positive expectation. Numbers, node
/// names, quoted values and interpolations all match each other.
struct AbsentPhrases {
  private(set) var phrases: [(place: String, text: String)] = []
  /// All texts that can occur, in normal form.
  private var possible: [UInt8] = []

  /// The place and the text of each phrase that cannot occur.
  var impossible: [String] {
    let texts = String(decoding: possible, as: UTF8.self)
    return phrases.filter { strstr(texts, String(decoding: Self.normalized(Array($0.text.utf8)), as: UTF8.self)) == nil }
      .map { "\($0.place): \($0.text)" }
  }

  mutating func add(text: some Sequence<UInt8>) { possible += Self.normalized(Array(text)) + [1] }

  mutating func add(source: String) {
    let file = SwiftLiterals(source)
    for text in file.literals.map(\.text) + file.nested { add(text: text) }
  }

  mutating func add(test: String, path: String) {
    let file = SwiftLiterals(test)
    let code = TestCode(file.code)
    for literal in file.literals {
      if code.expectsAbsence(ofLiteralAt: literal.position) {
        let text = String(decoding: literal.text, as: UTF8.self).trimmingCharacters(in: .whitespacesAndNewlines)
        // Punctuation and white space are not wording, so they do not go out of date.
        if text.count(where: \.isLetter) > 1 { phrases.append(("\(path):\(literal.line)", text)) }
      } else if !code.isProse(literalAt: literal.position) {
        add(text: literal.text)
      }
    }
  }

  /// Replaces each number, node name and ‘value’ with `0`.
  private static func normalized(_ text: [UInt8]) -> [UInt8] {
    var result: [UInt8] = []
    var valueStart: Int?
    var position = 0
    while position < text.count {
      let byte = text[position]
      position += 1
      if byte >= 0x30 && byte <= 0x39 {
        if result.last == UInt8(ascii: "S") { result.removeLast() }
        if result.last != .zeroDigit { result.append(.zeroDigit) }
        continue
      }
      result.append(byte)
      if byte == 0x98 && result.suffix(3).elementsEqual("‘".utf8) { valueStart = result.count - 3 }
      if byte == 0x99, let start = valueStart, result.suffix(3).elementsEqual("’".utf8) {
        result.replaceSubrange(start..., with: [.zeroDigit])
        valueStart = nil
      }
    }
    return result
  }
}

/// The code of a test file, without its comments and the text of its literals.
private struct TestCode {
  private let code: [UInt8]
  /// The operands of `!` in expectations.
  private var negations: [Range<Int>] = []
  /// The contents of arrays that are labelled `absent`.
  private var absentLists: [Range<Int>] = []
  /// The comments of expectations.
  private var comments: [Range<Int>] = []

  init(_ code: [UInt8]) {
    self.code = code
    var position = 0
    while position < code.count {
      let byte = code[position]
      position += 1
      if byte == .hash && ["expect(", "require("].contains(where: { code[position...].starts(with: $0.utf8) }) {
        let condition = span(from: (code[position...].firstIndex(of: UInt8(ascii: "(")) ?? position) + 1, until: ",")
        comments.append(span(from: condition.upperBound))
        for not in condition where code[not] == UInt8(ascii: "!") && code[not + 1] != UInt8(ascii: "=") && follows(not, " ", "(") {
          negations.append(span(from: not, until: "&|,"))
        }
      } else if byte == UInt8(ascii: "[") && follows(position, "absent: [", "absent in [") {
        absentLists.append(span(from: position))
      }
    }
  }

  func expectsAbsence(ofLiteralAt position: Int) -> Bool {
    if absentLists.contains(where: { $0.contains(position) }) || follows(position, "waitUntilGone(") { return true }
    guard negations.contains(where: { $0.contains(position) }) || code[position...].starts(with: "\") == false".utf8),
      let bracket = code[..<position].lastIndex(where: { $0.nesting != 0 })
    else { return false }
    return follows(bracket + 1, "contains(", "shows(", "hasPrefix(", "hasSuffix(")
  }

  /// Whether the literal is a test's title or an expectation's comment, which says nothing about the program's output.
  func isProse(literalAt position: Int) -> Bool {
    let start = (code[..<position].lastIndex { $0 != .space && $0 != .newline } ?? 0) + 1
    return follows(start, "@Test(", "@Suite(") || comments.contains { $0.contains(position) }
  }

  private func follows(_ position: Int, _ texts: String...) -> Bool {
    texts.contains { text in
      code[position - 1] == text.utf8.last && code[max(0, position - text.utf8.count)..<position].elementsEqual(text.utf8)
    }
  }

  /// The code from `start` to the enclosing bracket, or to the first of `separators` that is outside any inner brackets.
  private func span(from start: Int, until separators: String = "") -> Range<Int> {
    let separators = Array(separators.utf8)
    var (end, depth) = (start, 0)
    while end < code.count {
      depth += code[end].nesting
      if depth < 0 || (depth == 0 && separators.contains(code[end])) { break }
      end += 1
    }
    return start..<end
  }
}
