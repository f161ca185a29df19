import ArgumentParser
import ClusterView
import Pictures
import Platform
import Presentation
import Raft
import TerminalUI
import Traces
import UserFiles

extension OpenCommand {
  /// How long a trace file must stay unchanged before it is treated as complete.
  private static let quietTime: Duration = .seconds(1)

  func openTrace(_ files: [String]) throws {
    let input = try TraceInput(files)
    guard check || plain || isatty(STDOUT_FILENO) == 0 else { return try show(input, readsStandardInput: files.contains("-")) }
    try input.read(waits: true)
    let (runs, warnings): ([TraceRun], [String]) = try input.check(isComplete: true)
    guard !runs.isEmpty else { throw input.noEvents }
    guard check || plain else { throw Failure.unusable("standard output is not a terminal; use --check or --plain for text output") }
    for warning in warnings { Output.error("fastraft: warning: \(warning)") }
    let report = TraceReport(runs)
    if json {
      try Output.document(report.json(problems: warnings) + "\n")
    } else {
      for run in runs where plain { try printEvents(of: run) }
      for line in report.lines { try Output.line(line) }
      for run in runs where run.findings.contains(where: { $0.rule == .linearizable }) {
        for line in [""] + run.clientHistory.text(width: 100, glyphs: Output.glyphs) { try Output.line(line) }
      }
    }
    if check && report.hasViolation { throw ExitCode(1) }
  }

  private func printEvents(of run: TraceRun) throws {
    let names: [String] = run.nodeNames
    for step in 1...run.stepCount {
      let line: TraceEventLine = run.line(of: step)
      try Output.line("\(step)".padded(toColumns: 8) + (line.node.map { names[Int($0) - 1] + " " } ?? "") + line.text)
    }
    try Output.line("")
  }

  private func show(_ input: TraceInput, readsStandardInput: Bool) throws {
    let setting = try ScreenSetting(look)
    var (runs, warnings, isComplete): ([TraceRun], [String], Bool) = try waitForEvents(input)
    if readsStandardInput {
      // Keys must be read from the terminal, not from the piped input.
      let terminal: Int32 = open("/dev/tty", O_RDWR)
      guard terminal >= 0, dup2(terminal, STDIN_FILENO) >= 0 else {
        throw Failure.unusable("no terminal to read keys from; use --check or --plain")
      }
      close(terminal)
    }
    var model = ClusterScreen(
      trace: runs, title: input.title, themeName: setting.themeName, themeNames: setting.library.names,
      isMouseOn: setting.options.isMouseOn,
      keyMap: setting.keyMap)
    model.update(runs, isLive: !isComplete)
    if audience.present { model.present(true) }
    if audience.autoplay {
      model.seek(to: 0)
      model.autoplay(true)
    }
    if let first = warnings.first { model.report(problem: first) }
    defer { for warning in warnings { Output.error("fastraft: warning: \(warning)") } }

    var loop = try ScreenLoop(model: model, setting: setting)
    var isStale: Bool = false
    var lastInput: ContinuousClock.Instant = .now
    var nextCheck: ContinuousClock.Instant = .now
    loop.feed = { model in
      do {
        if try input.read(waits: false) {
          isStale = true
          lastInput = .now
        }
        let isQuiet: Bool = !input.hasOpenPipe && .now - lastInput >= Self.quietTime
        guard .now >= nextCheck, isStale || (isQuiet && !isComplete) else { return .same }
        // A check's result for one line can depend on later lines, so new input means rerunning all checks from the start. Delay the next
        // check so that checking takes at most 20% of the elapsed time.
        let start: ContinuousClock.Instant = .now
        let known: Int = warnings.count
        (runs, warnings) = try input.check(isComplete: isQuiet)
        (isStale, isComplete, nextCheck) = (false, isQuiet, .now + (.now - start) * 4)
        model.update(runs, isLive: !isQuiet)
        if warnings.count > known, let last = warnings.last { model.report(problem: last) }
        return .changed
      } catch {
        model.update([], isLive: false)
        model.report(problem: "\(error)")
        return .last
      }
    }
    try loop.run()
  }

  /// Reads until there are events to show or no more input is expected.
  private func waitForEvents(_ input: TraceInput) throws -> ([TraceRun], [String], isComplete: Bool) {
    var rounds: Int = 0
    while true {
      try input.read(waits: false)
      let isComplete: Bool = !input.hasOpenPipe && !input.wasWritten(withinSeconds: 1)
      let isOver: Bool = !input.hasOpenPipe && !input.wasWritten(withinSeconds: 10)
      if input.reader.eventCount > 0 || isComplete {
        let (runs, warnings): ([TraceRun], [String]) = try input.check(isComplete: isComplete)
        if !runs.isEmpty { return (runs, warnings, isComplete) }
        if isOver { throw input.noEvents }
      }
      if rounds == 10 { Output.error("fastraft: waiting for the first event in \(input.title)") }
      rounds += 1
      usleep(50_000)
    }
  }
}
