import Raft

extension TraceRun {
  /// Whether the test that printed the run failed.
  package var hasFailed: Bool { replay.events.result.failure != nil }

  /// The line that says why the test failed.
  package var failure: (file: String, line: Int, text: String)? {
    guard let index = replay.events.result.failure else { return nil }
    let source: ParsedTrace = replay.events.source
    let line: SourceLine = source.events[Int(index)].line
    let bytes: ArraySlice<UInt8> = source.text(of: line).drop { $0 == 0x20 || $0 == 0x09 }.prefix(1000)
    let text: String = Replay.shortened(String(decoding: bytes, as: UTF8.self), to: 200) + (panicLocation.map { " (at \($0))" } ?? "")
    return (source.files[Int(line.file)], Int(line.number), TraceReport.oneLine(text))
  }

  /// The innermost frame of the traced program in the stack trace of a Go panic, such as `raft.go:343`.
  var panicLocation: String? { GoStacks(replay.events)?.panicPlace }

  var firstHint: Finding? { findings.first { $0.certainty == .hint } }

  /// The event at which the test failed: the line that says so, or the last event before the test shut its cluster down.
  var failureStep: Int? {
    guard let index = replay.events.result.failure else { return nil }
    let end = Int(replay.end)
    return end < stepCount && replay.events.order[end] == index ? end + 1 : end
  }

  /// The event that most needs attention.
  package var openingStep: Int {
    if firstViolation == nil, let failureStep { return failureStep }
    return mainFinding?.step ?? stepCount
  }

  /// Whether the headline of an event states a finding or the test's failure.
  package func hasVerdict(at step: Int) -> Bool { step == failureStep || findings.contains { $0.step == step } }

  /// The rule to name as violated after an event: that of the main finding once it has occurred, and before that the first.
  package func violatedRule(at step: Int) -> TraceRule? {
    if let main = mainFinding, main.certainty == .violation, main.step <= step { return main.rule }
    return firstViolation.flatMap { $0.step <= step ? $0.rule : nil }
  }

  /// What the main finding is the likely cause of.
  var trouble: String { hasFailed ? "the test's failure" : "the first violation" }

  /// A sentence that says why the run opens at ``openingStep``, unless that is simply its end.
  package var openingNotice: String? {
    if firstViolation != nil {
      return mainFinding == firstViolation ? "This is the first step that violates a rule." : "This is the likely cause of \(trouble)."
    }
    if hasFailed { return "The test failed here." }
    return firstHint.map { _ in "The cluster stalls from here on." }
  }

  /// The run that most needs attention, or nil if all is well.
  package static func firstTroubled(in runs: [TraceRun]) -> Int? {
    runs.firstIndex { $0.firstViolation != nil && $0.hasFailed } ?? runs.firstIndex { $0.hasFailed }
      ?? runs.firstIndex { $0.firstViolation != nil } ?? runs.firstIndex { $0.firstHint != nil }
  }
}
