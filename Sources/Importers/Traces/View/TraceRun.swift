import ClusterView
import Raft

/// One run of a cluster read from a trace, with the results of checking it. Events are numbered from 1, and 0 is the initial state.
package struct TraceRun: Sendable {
  let replay: Replay
  let elections: Elections
  let commits: Commits
  private let calls: ClientCalls
  /// The earliest finding for each rule and the main finding, in the order in which they occur in the run.
  package let findings: [Finding]
  /// The finding that best explains the test's failure or, without one, the first violation or the stall.
  package let mainFinding: Finding?
  /// The run's elections, crashes, restarts, new commits and violations, in order. Their descriptions omit the node's name.
  package let milestones: [SequenceNote]
  /// What happened after the last commit, as sentences. Empty unless the test failed or the run has a hint.
  package let stallSummary: [String]
  /// A mistake in the printing that makes the verdict worthless, as `file:line: cause`.
  let misreading: String?

  init(_ events: RunEvents, isComplete: Bool) throws(TraceError) {
    let replay = try Replay(events, isComplete: isComplete)
    var found = Findings(replay)
    let checks = RuleChecks(replay, &found)
    self.replay = replay
    elections = checks.elections
    commits = checks.commits
    calls = ClientCalls(replay, &found)
    found.isUnsafe = found.hasViolation
    checks.runLenient(&found)
    stallSummary = Stall.explain(replay, elections, &found)
    mainFinding = Diagnosis(replay: replay, elections: elections, commits: commits, found: found).mainFinding
    findings = found.sorted(including: mainFinding)
    milestones = Self.milestones(replay, elections, findings)
    let misreadings = Misreadings(replay: replay)
    let explanation = findings.first { $0.certainty == .violation }.flatMap(misreadings.explanation)
    misreading = misreadings.mismatchedNames ?? misreadings.misnamedRoles ?? explanation
  }

  /// The name of the test, if the file has one.
  package var title: String? { replay.events.title.map { Replay.shortened($0) } }
  package var stepCount: Int { replay.events.count }
  package var nodeCount: Int { replay.nodes.count }

  /// The earliest finding that is a definite rule violation.
  package var firstViolation: Finding? { findings.first { $0.certainty == .violation } }

  package var skippedChecks: [SkippedCheck] {
    let skipped: [SkippedCheck] = replay.skippedChecks + (calls.skipReason.map { [SkippedCheck(rule: .linearizable, reason: $0)] } ?? [])
    return skipped.filter { check in !findings.contains { $0.rule == check.rule && $0.certainty == .violation } }
  }

  /// The file and the line of an event.
  package func location(of step: Int) -> (file: String, line: Int) {
    let line: SourceLine = replay.events[step - 1].line
    return (replay.events.source.files[Int(line.file)], Int(line.number))
  }

  /// An event's line as it is in the file, shortened if it is long.
  package func sourceText(of step: Int, length: Int = 400) -> String {
    let bytes: ArraySlice<UInt8> = replay.events.source.text(of: replay.events[step - 1].line).drop { $0 == 0x20 || $0 == 0x09 }
    return Replay.shortened(String(decoding: bytes.prefix(4 * length + 4), as: UTF8.self), to: length)
  }

  package var clientHistory: ClientHistoryView {
    var view: ClientHistoryView = calls.view(replay)
    let names: [String] = nodeNames
    for var mark in milestones where mark.kind == .crash || mark.kind == .restart || mark.kind == .elected {
      mark.text = (mark.node.map { names[Int($0) - 1] + " " } ?? "") + mark.text
      view.marks.append(mark)
    }
    return view
  }
}

extension TraceReader {
  /// Checks the runs that have been read so far.
  ///
  /// - Parameter isComplete: False if more lines may arrive, in which case the last run may end in the middle of a step.
  /// - Throws: If a run has too many nodes.
  package func runs(isComplete: Bool = true) throws(TraceError) -> [TraceRun] {
    let all: [RunEvents] = RunEvents.runs(in: source)
    var runs: [TraceRun] = []
    for events in all { runs.append(try TraceRun(events, isComplete: isComplete || runs.count < all.count - 1)) }
    return runs
  }

  /// Reads and checks a trace that is already in memory.
  package static func runs(in text: String, file: String = "trace") throws(TraceError) -> [TraceRun] {
    var reader = TraceReader(files: [file])
    try reader.read(Array(text.utf8))
    reader.finish()
    return try reader.runs()
  }
}
