package enum TranscriptRunner {
  /// Parses and runs a transcript.
  ///
  /// - Parameter name: The file name, for error messages.
  /// - Throws: ``TranscriptError`` if the file is malformed.
  package static func run(_ text: String, name: String) throws(TranscriptError) -> TranscriptReport {
    try run(try TranscriptFile(parsing: text, name: name))
  }

  /// Runs a parsed transcript.
  ///
  /// - Throws: ``TranscriptError`` if a directive is malformed.
  package static func run(_ file: TranscriptFile) throws(TranscriptError) -> TranscriptReport {
    switch file.kind {
    case .quorum: try run(file, with: QuorumInterpreter())
    case .confChange: try run(file, with: ConfChangeInterpreter())
    case .interaction: try run(file, with: InteractionEnvironment())
    }
  }

  private static func run(
    _ file: TranscriptFile, with interpreter: some TranscriptInterpreter
  ) throws(TranscriptError) -> TranscriptReport {
    var interpreter = interpreter
    var outcomes: [TranscriptReport.Outcome] = []
    for directive in file.directives {
      outcomes.append(TranscriptReport.Outcome(directive: directive, actual: recorded(try interpreter.run(directive))))
    }
    return TranscriptReport(file: file, outcomes: outcomes)
  }

  /// Terminates non-empty output with a newline, as it would be stored in a transcript file.
  package static func recorded(_ output: String) -> String { output.isEmpty || output.hasSuffix("\n") ? output : output + "\n" }
}
