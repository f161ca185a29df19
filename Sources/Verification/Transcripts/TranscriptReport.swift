/// The result of running a transcript.
package struct TranscriptReport: Sendable {
  /// The result of one directive.
  package struct Outcome: Hashable, Sendable {
    package var directive: Directive
    /// The actual output. Every line ends with a newline.
    package var actual: String

    /// Whether the output matches the expected output byte for byte.
    package var passed: Bool { directive.expects(actual) }

    /// A unified diff using the file's line numbers, or an empty string if the directive passed.
    package var difference: String {
      if passed { return "" }
      let hunks = UnifiedDiff(from: directive.expected, to: actual).hunks(firstLine: directive.expectedLine)
      return "--- \(directive.file):\(directive.line) \(directive.text)\n+++ actual\n\(hunks)"
    }
  }

  package var file: TranscriptFile
  /// The result of each directive, in order.
  package var outcomes: [Outcome]

  package var passed: Bool { outcomes.allSatisfy { $0.passed } }

  /// The concatenated diffs of all directives.
  package var difference: String { outcomes.map { $0.difference }.joined() }

  /// The transcript's text with the expected outputs replaced by the actual ones.
  package var rewritten: String { file.rewritten(with: outcomes.map { $0.actual }) }
}
