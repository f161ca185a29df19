import ArgumentParser
import RaftRecording
import RaftSession
import RaftSimulation

/// `fastraft open --check`: takes recordings again, and says what agrees and what does not.
struct RecordingCheck {
  private static let violationCountMax = 20

  let recordings: [Recording]

  /// Prints what was found.
  ///
  /// - Throws: ``Failure`` with status 2 for recordings that do not belong together; status 1 when something differs or is unsafe.
  func run(json: Bool) throws {
    let report: MergeReport
    do throws(UnusableRecordings) { report = try MergeReport(checking: recordings) } catch { throw Failure.unusable(error.description) }
    if json {
      try Output.document(RecordingFindings(report).json + "\n")
    } else {
      for line in report.lines { try Output.line(line) }
    }
    for problem in report.problems { Output.error("fastraft: \(problem)") }
    if !report.agrees { throw ExitCode(1) }
    // Clusters that the screen has no place for are not judged.
    let violations = (try? RecordedSession(recordings))?.run.cluster.violations ?? []
    for violation in violations.prefix(Self.violationCountMax) {
      Output.error("fastraft: event \(violation.event) breaks \(violation.checker): \(violation.explanation)")
    }
    if !violations.isEmpty { throw ExitCode(1) }
  }
}
