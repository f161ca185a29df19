import ArgumentParser
import Platform
import Runs
import Simulation
import Trials

/// `fastraft mutants`: disables one rule at a time and reports which checks catch it.
struct Mutants: ParsableCommand {
  static let configuration = CommandConfiguration(
    commandName: "mutants",
    abstract: "Disable the protocol's rules one at a time, and report which checks catch each resulting bug.",
    discussion: """
      A mutant is the protocol with one rule switched off. The table shows each mutant's expected effect and which check caught it first: \
      the built-in scenarios, random schedules, an exhaustive bounded search or, with --tests, the unit tests.

      Each check runs in its own process, so crashes are caught too. The table also lists mutants that are harmless or only cause delays. \
      The summary counts the unsafe mutants that no check caught.

      Exit status: 0 every unsafe mutant was caught; 1 some were not; 2 a program cannot be run; 64 a bad argument.
      """)

  @Option(
    name: .long,
    help: ArgumentHelp(
      "Test only the mutants in this comma-separated list of names or numbers, such as M2.", valueName: "names"))
  var only: String?

  @Option(
    name: .long, help: ArgumentHelp("The number of random schedules to run with the fast track, and again without it.", valueName: "count"))
  var seeds = 300

  @Option(
    name: .long,
    help: ArgumentHelp("The number of events in each random schedule during which faults are injected.", valueName: "count"))
  var events = 1000

  @Option(name: .long, help: ArgumentHelp("The maximum number of distinct states in each search.", valueName: "count"))
  var states = 200_000

  @Option(
    name: .long,
    help: ArgumentHelp(
      "Also run the Raft core's unit tests against each mutant. Give the path of the test executable built by swift build --build-tests.",
      valueName: "path"))
  var tests: String?

  @Option(name: .long, help: ArgumentHelp("The number of parallel processes. (default: one per core)", valueName: "count"))
  var jobs: Int?

  @Flag(name: .long, help: "Print the table in Markdown.")
  var markdown = false

  @Flag(name: .long, help: "List each mutant (the protocol with one rule disabled) and its expected effect, without running any checks.")
  var list = false

  /// A hidden option that makes this process run a single check on one mutant. The parent process passes it to its children.
  @Option(name: .long, help: .hidden)
  var instrument: MutantCheck?

  func validate() throws {
    if seeds < 1 { throw ValidationError("--seeds \(seeds): expected a number of at least 1") }
    if events < 1 { throw ValidationError("--events \(events): expected a number of at least 1") }
    if states < 1 { throw ValidationError("--states \(states): expected a number of at least 1") }
    if let jobs, jobs < 1 { throw ValidationError("--jobs \(jobs): expected a number of at least 1") }
    try Mutant.requireKnown(names, option: "--only")
    if let tests, !FileManager.default.isExecutableFile(atPath: tests) {
      throw ValidationError("--tests \(tests): expected an executable file")
    }
  }

  private var names: [String] { only.map { $0.split(separator: ",").map(String.init) } ?? [] }

  private var chosen: [Mutant] { names.isEmpty ? Mutant.all : names.compactMap(Mutant.named) }

  func run() throws {
    if list { return try MutantList.print(chosen) }
    if let instrument {
      guard let mutant = chosen.first else { return }
      return try Output.line(try instrument.notice(mutant, self) ?? "–")
    }
    let rows = try MutantRun(command: self, mutants: chosen).rows()
    let table = CatchTable(rows: rows, instruments: instruments)
    for line in markdown ? table.markdown : table.text { try Output.line(line) }
    try Output.line("")
    for line in table.summary { try Output.line(line) }
    if rows.contains(where: { $0.mutant.verdict == .unsafe && !$0.isCaught }) { throw ExitCode(1) }
  }

  var instruments: [MutantCheck] { MutantCheck.allCases.filter { $0 != .tests || tests != nil } }
}
