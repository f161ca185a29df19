/// Parses TOML 1.0. It also accepts common deviations in typed or pasted files, as long as they are unambiguous: any line ending, curly
/// quotes, no-break spaces, Markdown fences, literals in any letter case, control characters in strings and comments, and inline tables
/// with several lines or a trailing comma. Keys that are canonically equivalent in Unicode count as the same key.
package struct TOMLParser {
  private var rest: ArraySlice<Unicode.Scalar>
  private var line: Int = 1

  /// Parses a TOML document and returns its root table.
  package static func parse(_ text: String) throws(TOMLError) -> TOMLValue {
    // In a document without ordinary line breaks, a character such as U+2028 may be either a line separator or part of a string.
    // By default, treat it as an ordinary character, as TOML specifies. Treat it as a line separator if the document would otherwise fail
    // to parse, or if a `#` comment would otherwise hide the lines that follow.
    let (standard, split): ([String], [String]) = (SourceText.ordinaryLines(of: text), SourceText.lines(of: text))
    guard split.count > standard.count, let root: TOMLValue = try? parse(lines: standard) else { return try parse(lines: split) }
    let mayHideLines: Bool = split.prefix(split.count - standard.count).contains { $0.unicodeScalars.contains("#") }
    return mayHideLines ? (try? parse(lines: split)) ?? root : root
  }

  private static func parse(lines: [String]) throws(TOMLError) -> TOMLValue {
    var parser = TOMLParser(rest: ArraySlice(lines.joined(separator: "\n").unicodeScalars))
    return try parser.document()
  }

  private init(rest: ArraySlice<Unicode.Scalar>) { self.rest = rest }

  private mutating func document() throws(TOMLError) -> TOMLValue {
    var root = TOMLValue(content: .table([:]), line: 1, origin: .header)
    var section: [String] = []
    while true {
      skipBlankLines()
      if rest.isEmpty { return root }
      if take("[") {
        let isList: Bool = take("[")
        section = try key()
        try require(isList ? "]]" : "]")
        try root.defineTable(at: section, isList: isList, line: line)
      } else {
        let (key, value): ([String], TOMLValue) = try pair(depth: 0)
        try root.withTable(at: section[...], as: .implicit, line: line) { (table) throws(TOMLError) in try table.insert(value, at: key) }
      }
      skipSpaces()
      if let next: Unicode.Scalar = rest.first, next != "\n", next != "#" { throw unexpected("the end of the line") }
    }
  }

  private mutating func pair(depth: Int) throws(TOMLError) -> ([String], TOMLValue) {
    let key: [String] = try key()
    try require("=")
    skipSpaces()
    return (key, try value(depth: depth + key.count))
  }

  private mutating func key() throws(TOMLError) -> [String] {
    var parts: [String] = []
    repeat {
      skipSpaces()
      if let quoted: String = try singleLineString() {
        parts.append(quoted)
      } else {
        let bare: String = take { $0.isASCII && ($0.properties.isAlphabetic || ("0"..."9").contains($0) || $0 == "-" || $0 == "_") }
        if bare.isEmpty { throw unexpected("a name") }
        parts.append(bare)
      }
      skipSpaces()
      if parts.count > InputLimits.nesting { throw tooDeep }
    } while take(".")
    return parts
  }

  private mutating func value(depth: Int) throws(TOMLError) -> TOMLValue {
    if depth > InputLimits.nesting { throw tooDeep }
    let start: Int = line
    if let text: String = try multilineString() { return TOMLValue(content: .string(text), line: start) }
    if let text: String = try singleLineString() { return TOMLValue(content: .string(text), line: start) }
    if take("[") {
      var elements: [TOMLValue] = []
      while try hasItem(before: "]", isFirst: elements.isEmpty) { elements.append(try value(depth: depth + 1)) }
      return TOMLValue(content: .array(elements), line: start)
    }
    if take("{") {
      var table = TOMLValue(content: .table([:]), line: start)
      var isFirst: Bool = true
      while try hasItem(before: "}", isFirst: isFirst) {
        let (key, value): ([String], TOMLValue) = try pair(depth: depth)
        try table.insert(value, at: key)
        isFirst = false
      }
      return table
    }
    let word: String = SourceText.trimmed(take { !",]}#\n".unicodeScalars.contains($0) })
    if word.isEmpty { throw unexpected(rest.first == "#" ? "a value (a colour needs quotes)" : "a value") }
    guard let content = TOMLValue.Content(literal: word) else {
      let isDigits: Bool = word.utf8.allSatisfy { (0x30...0x39).contains($0) }
      let hint: String = !isDigits ? "text needs quotes" : word.first == "0" ? "remove the leading zero" : "the number is too large"
      throw TOMLError(line: line, problem: "\(SourceText.excerpt(word)) is not a valid value; \(hint)")
    }
    return TOMLValue(content: content, line: start)
  }

  /// Moves to the next item of an array or inline table. Returns false after consuming the closing bracket.
  private mutating func hasItem(before closing: String, isFirst: Bool) throws(TOMLError) -> Bool {
    skipBlankLines()
    if take(closing) { return false }
    if isFirst { return true }
    guard take(",") else { throw unexpected("a comma or \(closing)") }
    skipBlankLines()
    return !take(closing)
  }
}

// Parsing of string literals.
extension TOMLParser {
  private mutating func singleLineString() throws(TOMLError) -> String? {
    let closers: [Unicode.Scalar]
    switch rest.first {
    case "\"": closers = ["\""]
    case "'": closers = ["'"]
    case "“", "”", "„": closers = ["”", "“", "\""]
    case "‘", "’", "‚": closers = ["’", "‘", "'"]
    default: return nil
    }
    rest.removeFirst()
    var text = String.UnicodeScalarView()
    while let scalar: Unicode.Scalar = rest.popFirst(), scalar != "\n" {
      if closers.contains(scalar) { return String(text) }
      text.append(scalar == "\\" && closers.contains("\"") ? try escape() : scalar)
    }
    throw TOMLError(line: line, problem: "missing closing quote")
  }

  private mutating func multilineString() throws(TOMLError) -> String? {
    guard let quote: Unicode.Scalar = rest.first, quote == "\"" || quote == "'", rest.starts(with: [quote, quote, quote]) else {
      return nil
    }
    let start: Int = line
    rest.removeFirst(3)
    if take("\n") { line += 1 }
    var text = String.UnicodeScalarView()
    while let scalar: Unicode.Scalar = rest.popFirst() {
      if scalar == quote && rest.starts(with: [quote, quote]) {
        rest.removeFirst(2)
        // TOML allows a multi-line string to end with up to two quote characters directly before the closing delimiter.
        for _ in 0..<2 where rest.first == quote { text.append(rest.removeFirst()) }
        return String(text)
      }
      if scalar == "\n" { line += 1 }
      if scalar != "\\" || quote == "'" {
        text.append(scalar)
      } else if rest.first(where: { $0 != " " && $0 != "\t" }) == "\n" {
        line += take { $0 == " " || $0 == "\t" || $0 == "\n" }.utf8.count { $0 == 0x0A }
      } else {
        text.append(try escape())
      }
    }
    throw TOMLError(line: start, problem: "missing closing quotes")
  }

  private mutating func escape() throws(TOMLError) -> Unicode.Scalar {
    let simple: [Unicode.Scalar: Unicode.Scalar] = ["b": "\u{8}", "t": "\t", "n": "\n", "f": "\u{C}", "r": "\r", "\"": "\"", "\\": "\\"]
    let letter: Unicode.Scalar = rest.popFirst() ?? " "
    if let scalar: Unicode.Scalar = simple[letter] { return scalar }
    let count: Int = letter == "u" ? 4 : letter == "U" ? 8 : 0
    let digits: ArraySlice<Unicode.Scalar> = rest.prefix(count)
    guard digits.count == count, digits.allSatisfy({ $0.properties.isASCIIHexDigit }),
      let code = UInt32(String(String.UnicodeScalarView(digits)), radix: 16), let scalar = Unicode.Scalar(code)
    else { throw TOMLError(line: line, problem: "invalid escape; write a backslash as \\\\") }
    rest.removeFirst(count)
    return scalar
  }
}

// Low-level helpers that scan the input.
extension TOMLParser {
  private mutating func take(_ text: String) -> Bool {
    guard rest.starts(with: text.unicodeScalars) else { return false }
    rest.removeFirst(text.unicodeScalars.count)
    return true
  }

  private mutating func take(while belongs: (Unicode.Scalar) -> Bool) -> String {
    let taken: ArraySlice<Unicode.Scalar> = rest.prefix(while: belongs)
    rest.removeFirst(taken.count)
    return String(String.UnicodeScalarView(taken))
  }

  private mutating func require(_ text: String) throws(TOMLError) {
    if !take(text) { throw unexpected(text) }
  }

  private mutating func skipSpaces() {
    rest = rest.drop { $0 != "\n" && (SourceText.isSpace($0) || SourceText.isInvisible($0)) }
  }

  private mutating func skipBlankLines() {
    while true {
      skipSpaces()
      if rest.first == "#" || rest.starts(with: "```".unicodeScalars) { rest = rest.drop { $0 != "\n" } }
      guard take("\n") else { return }
      line += 1
    }
  }

  private func unexpected(_ expected: String) -> TOMLError {
    let found = String(String.UnicodeScalarView(rest.prefix(61).prefix { $0 != "\n" }))
    return TOMLError(line: line, problem: "expected \(expected)" + (found.isEmpty ? "" : ", found \(SourceText.excerpt(found))"))
  }

  private var tooDeep: TOMLError { TOMLError(line: line, problem: "nested more than \(InputLimits.nesting) levels deep") }
}
