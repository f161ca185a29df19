/// A test file in the format of CockroachDB's `datadriven` package, which etcd/raft uses for its transcripts.
///
/// ```
/// # A comment.
/// command argument key=value key=(value, value)
/// input lines
/// ----
/// expected output, up to a blank line
/// ```
///
/// Output that contains blank lines is enclosed in double `----` separators. A trailing backslash continues a command on the next line.
package struct TranscriptFile: Hashable, Sendable {
  /// The file name, for error messages.
  package let name: String
  package let directives: [Directive]
  let lines: [String]

  /// Parses a transcript.
  ///
  /// A file with no directives is valid and passes, as in etcd/raft's tests.
  ///
  /// - Throws: ``TranscriptError`` if a line is malformed or a `----` separator is missing.
  package init(parsing text: String, name: String) throws(TranscriptError) {
    var parser = TranscriptParser(text: text, name: name)
    directives = try parser.parse()
    lines = parser.lines
    self.name = name
  }

  /// Returns the file's text with each directive's expected output replaced. Comments and layout are preserved.
  ///
  /// - Precondition: There is one output per directive.
  package func rewritten(with outputs: [String]) -> String {
    precondition(outputs.count == directives.count)
    var result: [String] = []
    var next = 0
    for (directive, output) in zip(directives, outputs) {
      result += lines[next..<directive.block.lowerBound]
      result += block(of: output)
      next = directive.block.upperBound
      // Add a blank line after the new output if there is none. The old output may not have had one, because the blank line is optional
      // after output that is enclosed in `----` separators.
      if next < lines.count && !lines[next].trimmed.isEmpty { result.append("") }
    }
    result += lines[next...]
    return result.reduce(into: "") { $0 += $1 + "\n" }
  }

  private func block(of output: String) -> [String] {
    let lines = output.lines
    let needsEnclosing = lines.first.map(TranscriptParser.isSeparator) == true || lines.contains { $0.trimmed.isEmpty }
    return needsEnclosing ? ["----"] + lines + ["----", "----"] : lines
  }
}
