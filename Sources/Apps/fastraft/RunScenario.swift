import ArgumentParser
import Explanations
import Raft
import Runs
import Simulation
import TextFormats
import Trials

/// `fastraft run`: runs scenarios without a screen and checks their expectations.
struct RunScenario: ParsableCommand {
  static let configuration = CommandConfiguration(
    commandName: "run",
    abstract: "Run scenarios non-interactively, and check their expectations.",
    usage: Fastraft.runUsage,
    discussion: """
      Prints each event with its explanation. If an expectation or a safety property fails, it reports the first failure with its file and \
      line, and exits with status 1. --trace writes a state trace for validation against a TLA+ specification. The etcd format is for \
      etcd/raft's specification, and covers only classic Raft. The full format also covers the fast track and all other features, and can \
      be checked with fastraft validate.
      """)

  @Argument(help: ArgumentHelp("Scenario files, or names of built-in scenarios.", valueName: "file"), completion: Completions.scenarios)
  var files: [String] = []

  @Flag(name: .long, help: "List the built-in scenarios with their titles.")
  var list = false

  @Flag(name: .shortAndLong, help: "Print results only.")
  var quiet = false

  @Option(
    name: .long,
    help: ArgumentHelp(
      "Write one scenario's state trace to this file. If the path is -, print only the trace, to standard output.",
      valueName: "path"),
    completion: .file())
  var trace: String?

  @Option(
    name: .long,
    help: ArgumentHelp(
      """
      The format that --trace writes: "etcd" covers only classic Raft, and "full" covers every feature. (default: "etcd" if that \
      format supports the cluster, otherwise "full")
      """, valueName: "form"))
  var traceForm: TraceForm?

  func run() throws {
    if files.isEmpty && !list { throw ValidationError("run: expected a scenario file, the name of a built-in scenario, or --list") }
    if trace != nil && files.count != 1 { throw ValidationError("run --trace: expected one scenario, because a trace covers one cluster") }
    if traceForm != nil && trace == nil { throw ValidationError("run --trace-form requires --trace") }
    if let trace, !tracesToStandardOutput { try TextFile.checkWritable(trace) }
    if list { try printList() }
    var hasFailed = false
    for name in files {
      let source = try ScenarioSource.load(name)
      let isExplaining: Bool = !quiet && !tracesToStandardOutput
      var runner: ScenarioRunner =
        isExplaining
        ? ScenarioRunner(explaining: source.scenario, file: source.file) : ScenarioRunner(scenario: source.scenario, file: source.file)
      switch try finish(&runner, printing: isExplaining) {
      case .passed(let events, let expectations):
        let counts = "\(counted(events, "event")), \(counted(expectations, "expectation"))"
        if !tracesToStandardOutput { try Output.line("\(source.file): holds; \(counts)") }
      case .failed(let failure):
        Output.error("fastraft: \(failure.description)")
        hasFailed = true
      }
      if let trace { try writeTrace(of: runner.run, source.scenario, file: source.file, to: trace) }
    }
    if hasFailed { throw ExitCode(1) }
  }

  /// Runs the scenario to its end. Output is printed as it is produced, so that it does not accumulate in memory.
  private func finish(_ runner: inout ScenarioRunner, printing: Bool) throws -> ScenarioOutcome {
    while true {
      let outcome: ScenarioOutcome? = runner.advance()
      for line in runner.takeOutput() where printing { try Output.line(line) }
      if let outcome { return outcome }
    }
  }

  /// Whether the trace is written to standard output.
  private var tracesToStandardOutput: Bool { trace == "-" }

  private func writeTrace(of run: Run, _ scenario: Scenario, file: String, to path: String) throws {
    let text: String
    let form = traceForm ?? (StateTrace.obstacle(in: run.settings) == nil ? .etcd : .full)
    do throws(StateTraceProblem) {
      text = try form == .full ? FullStateTrace(of: run).text : traceText(of: run, scenario, file: file)
    } catch {
      throw Failure.unusable("\(file): \(error)")
    }
    for word in form == .etcd ? StateTrace.unmodeledFeatures(in: run) : [] {
      Output.error("fastraft: \(file): etcd/raft's specification does not model \(word), and may reject the trace; see --trace-form full")
    }
    if tracesToStandardOutput { try Output.document(text) } else { try TextFile.write(path, text, overAny: StateTrace.isTrace) }
  }

  /// Returns the run's trace in etcd/raft's format. That format requires a bootstrapped cluster, so the run's inputs are replayed on one.
  /// If the replay diverges from the run, this method runs the scenario's commands again and returns the trace of the new run.
  private func traceText(of run: Run, _ scenario: Scenario, file: String) throws(StateTraceProblem) -> String {
    do throws(StateTraceProblem) { return try StateTrace.text(of: run) } catch {
      guard case .diverged = error else { throw error }
      Output.error("fastraft: \(file): the run could not be traced exactly, so its commands were run again for the trace: \(error)")
      return try StateTrace.text(ofCommandsIn: scenario)
    }
  }

  private func printList() throws {
    let width = BuiltInScenario.all.map(\.name.count).max() ?? 0
    for group in BuiltInScenario.Group.allCases {
      if group != .story { try Output.line("") }
      try Output.line(group.rawValue)
      for scenario in BuiltInScenario.all where scenario.group == group {
        try Output.line("  " + scenario.name + String(repeating: " ", count: width - scenario.name.count + 2) + scenario.title)
      }
    }
  }
}

extension TraceForm: ExpressibleByArgument {}
