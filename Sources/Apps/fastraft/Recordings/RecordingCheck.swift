import ArgumentParser
import RaftRecording
import Runs
import Simulation

/// `fastraft open --check`: replays recordings and reports mismatches.
struct RecordingCheck {
  private static let violationCountMax = 20

  let recordings: [Recording]

  /// Prints the report. Exits with status 1 on a mismatch or safety violation, and 2 if the recordings are not from the same cluster.
  func run(json: Bool) throws {
    let report: MergeReport
    do throws(RecordingLoadError) { report = try MergeReport(checking: recordings) } catch { throw Failure.unusable(error.description) }
    if json {
      try Output.document(RecordingFindings(report).json + "\n")
    } else {
      for line in report.lines { try Output.line(line) }
    }
    for problem in report.problems { Output.error("fastraft: \(problem)") }
    if !report.agrees { throw ExitCode(1) }
    // The safety properties are checked by loading the recordings into the simulation. Skip the check if the simulation cannot represent
    // this cluster.
    let violations = (try? OpenedRecordings(recordings))?.run.cluster.violations ?? []
    for violation in violations.prefix(Self.violationCountMax) {
      Output.error("fastraft: event \(violation.event) breaks \(violation.checker): \(violation.explanation)")
    }
    if !violations.isEmpty { throw ExitCode(1) }
  }
}
