/// The result of running a transcript.
public struct TranscriptReport: Sendable {
  /// The result of one directive.
  public struct Outcome: Hashable, Sendable {
    public var directive: Directive
    /// The actual output. Every line ends with a newline.
    public var actual: String

    /// Whether the output matches the expected output byte for byte.
    public var passed: Bool { directive.expects(actual) }

    /// A unified diff using the file's line numbers, or an empty string if the directive passed.
    public var difference: String {
      if passed { return "" }
      let hunks = UnifiedDiff(from: directive.expected, to: actual).hunks(firstLine: directive.expectedLine)
      return "--- \(directive.file):\(directive.line) \(directive.text)\n+++ actual\n\(hunks)"
    }
  }

  public var file: TranscriptFile
  /// The result of each directive, in order.
  public var outcomes: [Outcome]

  public var passed: Bool { outcomes.allSatisfy { $0.passed } }

  /// The concatenated diffs of all directives.
  public var difference: String { outcomes.map { $0.difference }.joined() }

  /// The transcript's text with the expected outputs replaced by the actual ones.
  public var rewritten: String { file.rewritten(with: outcomes.map { $0.actual }) }
}
