import ArgumentParser
import Platform
import Presentation
import TerminalUI
import Transcripts
import UserFiles

/// `fastraft transcript`: runs etcd/raft's data-driven tests against this core.
struct Transcript: ParsableCommand {
  static let configuration = CommandConfiguration(
    commandName: "transcript",
    abstract: "Run etcd/raft's data-driven tests for node interactions, configuration changes and quorums.",
    discussion: "Prints a unified diff for each directive whose output differs. The kind of test is inferred from the file's commands.",
    shouldDisplay: true)

  @Argument(help: ArgumentHelp("Test files in etcd/raft's data-driven format.", valueName: "file"), completion: .file())
  var files: [String] = []

  @Flag(name: .long, help: "Replace the expected output in the files with the actual output.")
  var rewrite = false

  @Flag(
    name: .long,
    help: "Step through one interaction test. The screen shows the cluster and a comparison of the expected and actual output.")
  var open = false

  @OptionGroup var look: DisplayOptions

  func run() throws {
    if look.isGiven && !open { throw ValidationError("transcript: display options are only accepted with --open") }
    if files.isEmpty { throw ValidationError("transcript: expected at least one file") }
    if open && (files.count != 1 || rewrite) { throw ValidationError("--open: expected exactly one file, without --rewrite") }
    if open {
      try show(files[0])
      return
    }
    var failed = 0
    var unusable = 0
    for name in files {
      let report: TranscriptReport
      do { report = try self.report(of: name) } catch let failure as Failure {
        // Continue with the other files.
        Output.error("fastraft: \(failure.message)")
        unusable += 1
        continue
      }
      if report.passed || rewrite { continue }
      failed += 1
      try Output.document(report.difference, isExact: true)
    }
    try Output.line("\(files.count - failed - unusable) passed, \(failed + unusable) failed")
    if unusable > 0 { throw ExitCode(2) }
    if failed > 0 { throw ExitCode(1) }
  }

  /// Runs a file, and rewrites it if `--rewrite` is set.
  private func report(of name: String) throws -> TranscriptReport {
    let report: TranscriptReport
    do { report = try TranscriptRunner.run(try parse(name)) } catch let error as TranscriptError { throw Failure.unusable("\(error)") }
    if rewrite && !report.passed { try write(report.rewritten, to: name) }
    return report
  }

  private func write(_ text: String, to name: String) throws {
    try TextFile.replace(name, text)
  }

  private func parse(_ name: String) throws -> TranscriptFile {
    let text = try TextFile.read(name, expected: "a data-driven transcript")
    do { return try TranscriptFile(parsing: text, name: name) } catch { throw Failure.unusable("\(error)") }
  }

  private func show(_ name: String) throws {
    let screen = try ScreenSetting(look)
    let model: ClusterScreen
    do {
      let file = try parse(name)
      guard file.kind == .interaction, !file.directives.isEmpty else {
        throw Failure.unusable("\(name): expected an interaction file for --open")
      }
      model = try ClusterScreen(
        transcript: file, themeName: screen.themeName, themeNames: screen.library.names, isMouseOn: screen.options.isMouseOn,
        keyMap: screen.keyMap)
    } catch let error as TranscriptError { throw Failure.unusable("\(error)") }
    var loop = try ScreenLoop(model: model, setting: screen, hasPlainMode: false)
    try loop.run()
  }
}
