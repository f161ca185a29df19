/// Parses the lines of a transcript into directives.
struct TranscriptParser {
  let lines: [String]
  private let name: String
  private var position = 0

  init(text: String, name: String) {
    self.name = name
    lines = text.lines
  }

  mutating func parse() throws(TranscriptError) -> [Directive] {
    var directives: [Directive] = []
    while position < lines.count {
      let start = position
      guard let line = commandLine() else { continue }
      let (command, arguments) = try words(of: line, at: start)
      // `subtest` only labels a section of the file.
      if command.isEmpty || command == "subtest" { continue }
      directives.append(try directive(command, arguments, at: start))
    }
    return directives
  }

  /// Consumes the current line and its continuation lines. Returns nil for a comment.
  private mutating func commandLine() -> String? {
    var line = lines[position].trimmed
    position += 1
    if line.beginsWithBytes(of: "#") { return nil }
    while line.ends(with: UInt8(ascii: "\\")) && position < lines.count {
      line.unicodeScalars.removeLast()
      line += " " + lines[position].trimmed
      position += 1
    }
    return line
  }

  private func words(of line: String, at start: Int) throws(TranscriptError) -> (command: String, arguments: [DirectiveArgument]) {
    var parser = DirectiveLineParser(line)
    do throws(DirectiveLineParser.Failure) {
      return try parser.parse()
    } catch {
      throw failure(at: start, "cannot parse directive at column \(error.column): \(error.expectation)")
    }
  }

  private mutating func directive(
    _ command: String, _ arguments: [DirectiveArgument], at start: Int
  ) throws(TranscriptError) -> Directive {
    var input: [String] = []
    while position < lines.count && !Self.isSeparator(lines[position]) {
      input.append(lines[position])
      position += 1
    }
    guard position < lines.count else { throw failure(at: start, "expected ---- after the directive \(command)") }
    position += 1
    let first = position
    let isEnclosed = position < lines.count && Self.isSeparator(lines[position])
    let expected = isEnclosed ? try enclosedOutput(at: start) : plainOutput()
    return Directive(
      file: name, line: start + 1, command: command, arguments: arguments,
      input: input.joined(separator: "\n").trimmed, expected: expected.reduce(into: "") { $0 += $1 + "\n" },
      block: first..<position)
  }

  private mutating func plainOutput() -> ArraySlice<String> {
    let first = position
    while position < lines.count && !lines[position].trimmed.isEmpty { position += 1 }
    return lines[first..<position]
  }

  private mutating func enclosedOutput(at start: Int) throws(TranscriptError) -> ArraySlice<String> {
    let first = position + 1
    position = first
    while position + 1 < lines.count {
      if Self.isSeparator(lines[position]) && Self.isSeparator(lines[position + 1]) {
        position += 2
        return lines[first..<(position - 2)]
      }
      position += 1
    }
    throw failure(at: start, "expected two lines of ---- at the end of the output")
  }

  /// Returns whether the line is the `----` separator.
  static func isSeparator(_ line: String) -> Bool { line.hasSameBytes(as: "----") }

  private func failure(at start: Int, _ expectation: String) -> TranscriptError {
    TranscriptError(file: name, line: start + 1, expectation: expectation)
  }
}
