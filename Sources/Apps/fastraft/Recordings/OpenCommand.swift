import ArgumentParser
import Presentation
import RaftRecording
import Runs
import TerminalUI
import UserFiles

/// `fastraft open`: shows or checks the recordings of real nodes, or a trace from another Raft implementation.
struct OpenCommand: ParsableCommand {
  static let configuration = CommandConfiguration(
    commandName: "open",
    abstract: "View or check the recordings of real nodes, or a trace from your own Raft implementation.",
    usage: "fastraft open <path> ... [--check] [--json] [--plain]",
    discussion: """
      Each path is a recording or a directory of recordings, as written by fastraft serve or the RaftRecording library. On the screen, you \
      can step back through the events and see why each happened. Any action, such as crashing a node, starts a simulation from that point.

      --check replays the recordings and compares each node with its recorded states. It also checks that every received message was sent. \
      The exit status is 1 if there is a mismatch or a safety violation.

      Any other file is read as a trace: the output of a program that prints lines such as @raft {"node": 1, "event": "state", "term": 2}, \
      or a state trace of etcd/raft. Give one file, one file per node, or - for standard input. The screen opens at the likely cause of \
      any failure, and updates as the file grows. With --check, the exit status is 0 if no rule is broken, 1 if one is, and 2 if \
      the input is unusable.

      To see a trace's events and their fields, print an example: fastraft export classic-commit --format trace
      """)

  @Argument(
    help: ArgumentHelp("Recordings, traces, or directories that contain them. Use - for standard input.", valueName: "path"),
    completion: .file())
  var paths: [String] = []

  @Flag(name: .long, help: "Check the recordings or the trace for safety violations and inconsistencies, and print the results.")
  var check = false

  @Flag(name: .long, help: "Print the results of --check as JSON.")
  var json = false

  @Flag(
    name: .long,
    help: """
      Print text instead of opening the interactive screen. Commands are read from standard input, and an empty line advances one step.
      """)
  var plain = false

  @OptionGroup var look: DisplayOptions

  @OptionGroup var audience: PresentationOptions

  func validate() throws {
    if paths.isEmpty && !TraceInput.hasStandardInput { throw ValidationError("open: expected a <path>, or a trace on standard input") }
    if json && !check { throw ValidationError("open: --json requires --check") }
    if check && (plain || audience.isGiven) {
      throw ValidationError("open: --check cannot be used with --plain, --present or --autoplay")
    }
    if plain && audience.isGiven {
      throw ValidationError("open: --present and --autoplay cannot be used with --plain")
    }
  }

  func run() throws {
    if let files = TraceInput.files(in: paths) { return try openTrace(files) }
    let recordings: [Recording]
    do throws(RecordingLoadError) { recordings = try Recording.load(paths) } catch { throw Failure.unusable(error.description) }
    if check { return try RecordingCheck(recordings: recordings).run(json: json) }
    var recorded: OpenedRecordings
    do { recorded = try plain ? OpenedRecordings(recordings) : OpenedRecordings(opening: recordings) } catch {
      throw Failure.unusable("\(error)")
    }
    var problems: [String] { recorded.report.nodes.flatMap(\.problems) }
    let known = problems
    for problem in known { Output.error("fastraft: \(problem)") }
    defer { for problem in problems where !known.contains(problem) { Output.error("fastraft: \(problem)") } }
    let start = Start(recorded, title: paths.joined(separator: " "))
    let setting = try ScreenSetting(look)
    if plain {
      var loop = PlainLoop(start: start, names: try audience.naming.with(setting.configuration) ?? .etcd)
      return try loop.play()
    }
    var model = setting.screen(for: start.run, title: start.title)
    try audience.apply(to: &model, setting.configuration)
    if !recorded.isAtEnd { model.report("The recordings are long. You can browse the beginning while the rest loads.") }
    var loop = try ScreenLoop(model: model, setting: setting)
    if !recorded.isAtEnd {
      loop.feed = { model in
        model.readMore(recorded.readMore(), isAtEnd: recorded.isAtEnd)
        return recorded.isAtEnd ? .last : .changedWithMorePending
      }
    }
    try loop.run()
  }
}

extension Start {
  /// Opens a recorded run at its last event.
  init(_ recorded: OpenedRecordings, title: String) {
    self.init(run: recorded.run, title: title)
  }
}
