extension TraceReader {
  /// The names of the first few files.
  package var title: String {
    source.files.prefix(3).joined(separator: " ") + (source.files.count > 3 ? " and \(source.files.count - 3) more" : "")
  }

  /// The error for input that has ended without a run.
  package var noEvents: TraceError {
    TraceError(
      "\(title): is not a node recording, and has no trace events; expected lines such as @raft {\"node\": 1, \"event\": \"crash\"}")
  }

  /// Whether the beginning of a file has a trace event, valid or not, or is compressed, as only traces usually are.
  package static func isTrace(_ bytes: [UInt8]) -> Bool {
    var reader = TraceReader(files: [""])
    do throws(TraceError) { try reader.read(Array(bytes.prefix(TraceLimits.lineBytes))) } catch { return true }
    reader.finish()
    return reader.eventCount + reader.damagedCount > 0 || reader.encodingProblem != nil
  }

  /// Checks the trace that has been read so far.
  ///
  /// - Parameter isComplete: Whether the input has ended. If so, an unterminated last line is read too.
  /// - Returns: The runs, which may be none, and the reader's warnings.
  /// - Throws: If the trace is unusable.
  package func checked(isComplete: Bool) throws(TraceError) -> (runs: [TraceRun], warnings: [String]) {
    var reader: TraceReader = self
    if isComplete { for file in source.files.indices { reader.finish(file: file) } }
    if let problem = reader.encodingProblem ?? reader.mistakes.numbering { throw TraceError(problem) }
    if let line = reader.resetPerNode.line { throw TraceError("\(reader.source.place(of: line)): \(ResetPerNode.problem)") }
    let runs: [TraceRun] = try reader.runs(isComplete: isComplete)
    for run in runs { if let problem = run.misreading { throw TraceError(problem) } }
    if isComplete, runs.allSatisfy({ $0.firstViolation == nil }), let problem = reader.mistakes.unchecked { throw TraceError(problem) }
    return (runs, reader.warnings)
  }

  private var warnings: [String] {
    let more: Int = damagedCount - problems.count
    return problems + unknownEvents + (more > 0 ? ["\(more) more lines are damaged"] : [])
      + cutOffLines.map { "\($0): the last line is incomplete and was ignored" }
  }
}
