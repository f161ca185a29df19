import Transcripts

/// One directive of a transcript, with its expected output, its actual output and the resulting cluster state.
struct TranscriptStep: Sendable {
  var directive: Directive
  var actual: String
  var environment: InteractionEnvironment

  /// The expected and actual output, aligned line by line.
  let rows: [AlignedRow]

  init(directive: Directive, actual: String, environment: InteractionEnvironment) {
    self.directive = directive
    self.actual = actual
    self.environment = environment
    rows = AlignedRow.rows(expected: directive.expected, actual: actual)
  }

  /// Whether the output is as expected.
  var passed: Bool { directive.expects(actual) }
}

/// A transcript at one of its directives.
struct ShownTranscript {
  let name: String
  let steps: [TranscriptStep]
  let event: Int
  /// Nil if the file has no directive.
  let step: TranscriptStep?
}
