import ArgumentParser
import Platform
import RaftSimulation
import RaftVerification

/// `fastraft mutants`
struct Mutants: ParsableCommand {
  static let configuration = CommandConfiguration(
    commandName: "mutants",
    abstract: "Switch each guard of the core off, one at a time, and see which instruments notice.",
    discussion: """
      A mutant is the protocol with one guard switched off. For each mutant the table says what it should lead to, and which instrument \
      noticed it first: the built-in scenarios, random schedules, a search of every schedule within bounds, or, with --tests, the unit \
      tests.

      Each attempt runs in a process of its own, so a node that crashes is noticed too. The table also has mutants that are harmless, or that only cause delays. At the end the program counts the mutants that should have been noticed and were not.

      Exit status: 0 every unsafe mutant was noticed; 1 some were not; 2 a program cannot be run; 64 a bad argument.
      """)

  @Option(name: .long, help: ArgumentHelp("Only these mutants, by number or by what they do, separated by commas.", valueName: "names"))
  var only: String?

  @Option(name: .long, help: ArgumentHelp("How many seeds of random schedules, on each track.", valueName: "count"))
  var seeds = 300

  @Option(name: .long, help: ArgumentHelp("How many events with faults each seed has.", valueName: "count"))
  var events = 1000

  @Option(name: .long, help: ArgumentHelp("The maximum number of distinct states in each search.", valueName: "count"))
  var states = 200_000

  @Option(
    name: .long,
    help: ArgumentHelp(
      "The test executable from swift build --build-tests. The core's unit tests then run with each mutant.", valueName: "path"))
  var tests: String?

  @Option(name: .long, help: ArgumentHelp("How many processes run at the same time. (default: one for each core)", valueName: "count"))
  var jobs: Int?

  @Flag(name: .long, help: "Print the table in Markdown.")
  var markdown = false

  @Flag(name: .long, help: "Only list the mutants, with what each does and what it leads to.")
  var list = false

  /// Internal: runs one test in this process.
  @Option(name: .long, help: .hidden)
  var instrument: MutantInstrument?

  func validate() throws {
    if seeds < 1 { throw ValidationError("--seeds \(seeds): expected a number of at least 1") }
    if events < 1 { throw ValidationError("--events \(events): expected a number of at least 1") }
    if states < 1 { throw ValidationError("--states \(states): expected a number of at least 1") }
    if let jobs, jobs < 1 { throw ValidationError("--jobs \(jobs): expected a number of at least 1") }
    try Mutant.requireKnown(names, option: "--only")
    if let tests, !FileManager.default.isExecutableFile(atPath: tests) {
      throw ValidationError("--tests \(tests): expected a program that can be run")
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
    if rows.contains(where: { $0.mutant.verdict == .unsafe && !$0.isNoticed }) { throw ExitCode(1) }
  }

  var instruments: [MutantInstrument] { MutantInstrument.allCases.filter { $0 != .tests || tests != nil } }
}
