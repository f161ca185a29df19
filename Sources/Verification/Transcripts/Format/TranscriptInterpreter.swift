/// Executes the directives of one kind of transcript, in order.
protocol TranscriptInterpreter {
  /// Runs a directive and returns its output.
  ///
  /// - Throws: ``TranscriptError`` if the directive is malformed.
  mutating func run(_ directive: Directive) throws(TranscriptError) -> String
}
