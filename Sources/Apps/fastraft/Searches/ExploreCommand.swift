import ArgumentParser
import Exploration
import Runs
import Simulation
import StateSearch
import TextFormats
import Trials

/// `fastraft explore`: searches every schedule of a small cluster for a safety violation.
struct Explore: ParsableCommand {
  static let configuration = CommandConfiguration(
    commandName: "explore",
    abstract: "Model-check the Raft core: search every schedule within bounds for a safety violation.",
    discussion: """
      A schedule is a sequence of coarse steps, called macro steps. In one step, a node receives a proposal, starts an election, answers a \
      candidate, wins an election, receives part of a leader's log, crashes, or compacts its log. The resulting votes, acknowledgements \
      and commits are part of the same step. Any message may arrive at any time, more than once, or never.

      Schedules are printed in a short notation. "P(S2,3x)" means that S2 receives a proposal of value x for index 3, and "S1+3x" that the \
      leader S1 appends it without waiting for votes. "S3→S2" means that S3 answers S2's vote request, and "win S2{S2 S3}" that S2 wins \
      with those votes. "AE2>1≤3→S3" means that S3 receives the entries after index 1, up to index 3, from the leader of term 2.

      With --scenario, the search starts at the end of a scenario, whose commands are converted to macro steps. The scenario must use the fast \
      track, and S1 must lead term 1. It must not use membership changes, leadership transfers, pre-vote or slow disks.

      With --change, leaders may make one membership change. Joining nodes start as learners, and are included in --nodes.

      With --ticks, --pre-vote or --check-quorum, the search starts from the usual initial state, but explores the full simulation as \
      fastraft onward does. Clients then propose one value for each index that --user-indexes allows. With --reads, they also read once. \
      Logs are not compacted.

      With --slow-disks, storage writes are asynchronous. Writes become durable in order, at any time, and the messages that depend on a \
      write are sent only then. A crash loses the pending writes. Messages from before the crash may still arrive. A node that has \
      forgotten its term may start an election in it again. In a schedule, "S3→S2′" means that S3 answers S2's second-to-last vote request.

      If the scenario itself breaks a safety property, it is reported as the counterexample. If macro steps cannot reproduce the \
      violation, the scenario line that causes it is reported instead.

      States that differ only in node names, or only by swapping two competing values, count as one state. The search is \
      breadth-first, so it finds a shortest counterexample. The result does not depend on the number of cores.

      Exit status: 0 the search is complete and found no violation; 1 a safety property is broken; 2 a file cannot be used; 3 the search \
      is not complete; 64 a bad argument.
      """)

  @OptionGroup(title: "Bounds and faults") var limits: ExploreLimits

  @OptionGroup(title: "Clocks") var clocks: ClockLimits

  @Option(
    name: .customLong("scenario"),
    help: ArgumentHelp("Start from the end of this scenario, given as a file or the name of a built-in scenario.", valueName: "scenario"))
  var from: String?

  @Option(
    name: .long,
    help: ArgumentHelp(
      """
      Disable a rule of the protocol, to see what goes wrong without it. To list these rules (called mutants), run fastraft explore \
      --mutants. The option may be repeated.
      """, valueName: "rule"))
  var `break`: [String] = []

  @Flag(name: .long, help: "List the protocol rules that --break can disable.")
  var mutants = false

  @Flag(
    name: .long,
    help: """
      Run one search for each protocol rule, with that rule disabled, and print the results as a Markdown table. Use --break to choose the \
      rules.
      """)
  var eachMutant = false

  @Option(
    name: .long,
    help: ArgumentHelp(
      "The scenario file in which to save a counterexample. With --each-mutant, give a directory instead.", valueName: "path"))
  var output: String?

  @Flag(
    name: .long,
    help: """
      Search depth-first, which reaches deep states early but uses only one core. If the search reaches the --steps limit, the result may \
      be incomplete, and the command exits with status 3.
      """)
  var depthFirst = false

  @Flag(
    name: .long,
    help: """
      Search in finer steps, each a single message delivery or node action. This visits many more states, so use small bounds, or limit \
      the search with --steps or --states.
      """)
  var fine = false

  @Option(name: .long, help: ArgumentHelp("Stop the search after visiting this many distinct states.", valueName: "count"))
  var states: Int?

  @Option(
    name: .long,
    help: ArgumentHelp("Check only the safety properties in this comma-separated list, such as one-value,log-matching.", valueName: "names")
  )
  var properties: String?

  @Option(
    name: .long,
    help: ArgumentHelp(
      "Print the result in Markdown, either as table rows only or as a whole table with a header.",
      valueName: "row|table"))
  var markdown: ExploreTable.Extent?

  @OptionGroup(title: "Running the search") var options: SearchOptions

  func validate() throws {
    if let validationError = limits.bounds.validationError { throw ValidationError("--\(validationError)") }
    try Mutant.requireKnown(`break`, option: "--break")
    for mutant in eachMutant ? [] : `break`.compactMap(Mutant.named) {
      guard let reason = mutant.missingSearchFeature(bounds: limits.bounds) else { continue }
      throw ValidationError(
        "--break \(mutant.name): it needs \(reason), which this search does not include; expected \(limits.needed(by: mutant))another "
          + "rule, or: "
          + "fastraft run \(mutant.scenarioName)")
    }
    if let jobs = options.jobs, jobs > 1, depthFirst { throw ValidationError("--jobs \(jobs): --depth-first uses only one core") }
    if fine && (from != nil || eachMutant) {
      throw ValidationError("--fine: cannot be used with \(from != nil ? "--scenario" : "--each-mutant"), which uses macro steps")
    }
    try limits.optional.reject(if: true, with: "explore, which does not run for an election timeout; use fastraft soak") {
      $0.needsTimeouts
    }
    try limits.optional.reject(if: limits.classic, with: "--classic") { $0.needsFastTrack }
    try limits.optional.reject(if: from != nil, with: "--scenario; use fastraft onward")
    try limits.optional.reject(if: eachMutant, with: "--each-mutant")
    if from != nil && (limits.classic || limits.slowDisks) {
      throw ValidationError(
        "--scenario: cannot be used with \(limits.classic ? "--classic" : "--slow-disks"), which cannot start from a scenario")
    }
    if eachMutant && (limits.classic || limits.slowDisks) {
      throw ValidationError(
        "--each-mutant: cannot be used with \(limits.classic ? "--classic" : "--slow-disks"), since it chooses that for each rule"
      )
    }
    if limits.bounds.change != nil && (fine || from != nil) {
      throw ValidationError(
        "\(limits.joining ? "--joining" : "--change"): cannot be used with \(fine ? "--fine" : "--scenario"), which has no membership changes"
      )
    }
    if from != nil && (mutants || eachMutant) {
      throw ValidationError(
        "--scenario: cannot be used with \(mutants ? "--mutants" : "--each-mutant"), which does not start from a scenario")
    }
    _ = try chosenProperties()
    try validateCombinations()
  }

  private func validateCombinations() throws {
    var others = [("--depth-first", depthFirst), ("--each-mutant", eachMutant), ("--markdown", markdown != nil)]
    if options.checkpoints != nil, let (name, _) = others.first(where: \.1) {
      throw ValidationError("--checkpoints: cannot be used with \(name)")
    }
    if fine && limits.reads { throw ValidationError("--reads: cannot be used with --fine, which does not model reads") }
    if limits.joining && limits.change != nil { throw ValidationError("--joining: cannot be used with --change") }
    if eachMutant && (limits.change != nil || limits.reads || options.open) {
      throw ValidationError(
        "--each-mutant: cannot be used with --change, --reads or --open, since each of its searches has its own bounds")
    }
    guard clocks.areGiven else { return }
    others += [
      ("--values", limits.values > 2), ("--log", limits.log != nil), ("--compactions", limits.compactions > 1),
      ("--fine", fine), ("--scenario", from != nil), ("--change", limits.bounds.change != nil), ("--properties", properties != nil),
      ("--slow-application", limits.slowApplication), ("--repeated-requests", limits.repeatedRequests),
    ]
    if let (name, _) = others.first(where: \.1) {
      throw ValidationError(
        "\(name): cannot be used with --ticks, --pre-vote or --check-quorum; use fastraft onward, which accepts any cluster")
    }
    try clocks.bounds(limits).validate()
  }

  /// The number of CPU cores to use. It affects the running time but not the result.
  private var coreCount: Int { depthFirst ? 1 : options.coreCount }

  private func chosenProperties() throws -> Set<ExplorationViolation.Property> {
    guard let properties else { return Set(ExplorationViolation.Property.allCases) }
    var chosen: Set<ExplorationViolation.Property> = []
    for name in properties.split(separator: ",", omittingEmptySubsequences: false).map(String.init) {
      let known: [ExplorationViolation.Property] = ExplorationViolation.Property.allCases
      let choice: String = try Keyword.choice(name, in: known.map(\.rawValue), option: "--properties")
      chosen.formUnion(known.filter { $0.rawValue == choice })
    }
    return chosen
  }

  func run() throws {
    if mutants { return try MutantList.print() }
    if eachMutant {
      let table = MutantTable(
        statesMax: states, secondsMax: options.time, directory: output, mutants: `break`.compactMap(Mutant.named), coreCount: coreCount)
      return try table.print(markdown ?? .table)
    }
    try TextFile.checkNew(output)
    guard clocks.areGiven else { return try explore() }
    let start = try clocks.start(limits, mutants: `break`.compactMap(Mutant.named))
    try OnwardRun(
      start: start, origin: "the first leader of \(limits.bounds.nodeCount) nodes", bounds: clocks.bounds(limits), statesMax: states,
      options: options, output: output
    ).run()
  }

  private func explore() throws {
    let start = try ExploreStart(from: from, limits: limits, mutants: `break`.compactMap(Mutant.named))
    if let violation = start.violation {
      try Output.line("VIOLATION by the scenario itself, before any search: \(violation)")
      throw ExitCode(1)
    }
    if let from, markdown == nil { try Output.line("from the end of \(from), after \(start.prefix.count) macro steps") }
    let progress = ExploreProgress(isQuiet: options.quiet, isWhole: options.checkpoints == nil)
    let report = try search(start, progress)
    if let markdown {
      try ExploreTable(bounds: start.bounds, isFine: fine).print(report, seconds: progress.processorSeconds, extent: markdown)
    } else {
      try progress.finish(report, bounds: start.bounds, isFine: fine)
    }
    if let found = report.counterexample {
      if output != nil || options.open { try show(found, start) }
      throw ExitCode(1)
    }
    if !report.isExhausted { throw ExitCode(3) }
  }

  private func search(_ start: ExploreStart, _ progress: ExploreProgress) throws -> ExplorationReport {
    var explorer = Explorer(
      bounds: start.bounds, order: depthFirst ? .depthFirst : .breadthFirst, mutants: start.mutants, properties: try chosenProperties(),
      granularity: fine ? .singleMessages : .macroSteps, prefix: start.prefix, coreCount: coreCount)
    var report = explorer.report
    if let path = options.checkpoints, report.counterexample == nil {
      let title =
        [start.bounds.text(isFine: fine), properties ?? "all properties"] + start.mutants.map(\.name) + start.prefix.map(\.description)
      var shards = try ShardedSearch(in: path, title: title.joined(separator: ", "), options: options, shard: explorer.shard)
      (report.progress, report.counterexample) = try shards.run(statesMax: states, progress)
      return report
    }
    while explorer.explore(states: 20_000, statesMax: states) {
      progress.show(explorer.report)
      if explorer.report.states >= states ?? .max || options.isOverdue(progress) { break }
    }
    return explorer.report
  }

  /// Reproduces a counterexample in the simulation, to save it or show it.
  private func show(_ found: ExplorationReport.Counterexample, _ start: ExploreStart) throws {
    let mutants = start.mutants
    let title = mutants.isEmpty ? "\(found.violation)" : "Without \(mutants.map(\.rule).joined(separator: ", ")): \(found.violation)"
    let scenario =
      fine
      ? found.messageScenario(bounds: start.bounds, mutants: mutants, title: title, searchingStates: 3_000_000)
      : found.scenario(bounds: start.bounds, mutants: mutants, title: title, searchingStates: 3_000_000, behind: start.prefix)
    guard let scenario else {
      throw Failure.failed("\(output ?? "the scenario") was not written: the simulation cannot reproduce this schedule")
    }
    var runner = ScenarioRunner(scenario: scenario, file: "counterexample")
    _ = runner.runToEnd()
    if markdown == nil { try Output.line("The same schedule in the simulation (the proposed values may be named differently):") }
    let find = FoundViolation(run: runner.run, text: scenario.text)
    try find.report(output: output, isSilent: markdown != nil)
    if options.open { try find.open() }
  }
}
