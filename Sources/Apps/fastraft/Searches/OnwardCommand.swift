import ArgumentParser
import Runs
import Simulation
import StateSearch
import Trials

/// `fastraft onward`: searches for a safety violation starting from an event of a scenario.
struct OnwardCommand: ParsableCommand {
  static let configuration = CommandConfiguration(
    commandName: "onward",
    abstract: "Starting from any event in a scenario, search for a schedule that violates a safety property.",
    discussion: """
      Each message in flight may arrive at any time, in any order, or never. \
      Nodes may start elections, propose, crash and restart, clients may read, members may join and leave, and pending writes \
      may complete. Acknowledgements and votes are delivered immediately. Clocks advance only with --heartbeats or --ticks. Cut links stay \
      cut and held messages stay held. Nodes that are already down stay down, unless --restarts is given. The search is breadth-first, so \
      it finds a shortest counterexample.

      fastraft explore searches all states of a small cluster. This command starts from any cluster, with its members and settings, and \
      searches only a few steps ahead.

      Exit status: 0 the search is complete and found no violation; 1 a safety property is broken; 2 a file cannot be used; 3 the search \
      is not complete; 64 a bad argument.
      """)

  @Argument(
    help: ArgumentHelp("A scenario file, or the name of a built-in scenario.", valueName: "file"), completion: Completions.scenarios)
  var file: String

  @Option(name: .long, help: ArgumentHelp("The event at which the search starts. (default: the last)", valueName: "event"))
  var at: Int?

  @OptionGroup var limits: OnwardLimits

  @Option(
    name: .long,
    help: ArgumentHelp(
      """
      Disable a rule of the protocol, to see what goes wrong without it. To list these rules (called mutants), run fastraft explore \
      --mutants. The option may be repeated.
      """, valueName: "rule"))
  var `break`: [String] = []

  @Option(
    name: .long,
    help: ArgumentHelp("Save a counterexample to this scenario file, including the events before the search started.", valueName: "path"),
    completion: .file())
  var output: String?

  @OptionGroup var options: SearchOptions

  func validate() throws {
    try limits.bounds.validate()
    if let states = limits.states, states < 1 { throw ValidationError("--states \(states): expected a number of at least 1") }
    try Mutant.requireKnown(`break`, option: "--break")
  }

  func run() throws {
    try TextFile.checkNew(output)
    let run = try start()
    try OnwardRun(
      start: run, origin: "event \(run.cursor) of \(file)", bounds: limits.bounds,
      statesMax: limits.states ?? (options.checkpoints == nil ? 200_000 : nil), options: options, output: output
    ).run()
  }

  /// The run at the event where the search starts.
  private func start() throws -> Run {
    let scenario = try ScenarioSource.load(file).scenario
    var settings = scenario.settings
    settings.mutants += `break`.compactMap(Mutant.named).filter { !settings.mutants.contains($0) }
    var run = Run(settings: settings)
    var warnings: [String] = []
    for step in scenario.steps {
      do { try run.perform(step.command) } catch {
        let problem = "\(file):\(step.line): \(error.message)"
        guard step.command.expectation != nil else { throw Failure.unusable("\(problem); expected a command that is possible here") }
        // A rule that --break disables may well change the outcome.
        warnings.append("\(problem); the search ignores this expectation")
      }
    }
    Output.warn(warnings)
    let event = at ?? run.eventCount
    guard (0...run.eventCount).contains(event) else {
      throw Failure(message: "onward: there is no event \(event); expected --at from 0 to \(run.eventCount)", status: 64)
    }
    run.seek(to: event)
    if let broken = run.cluster.violations.first {
      throw Failure(
        message: "onward: \(file) breaks \(broken.checker) at event \(broken.event); expected --at from 0 to \(broken.event - 1)",
        status: 64)
    }
    return run
  }
}
