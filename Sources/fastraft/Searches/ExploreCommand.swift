import ArgumentParser
import RaftSession
import RaftSimulation
import RaftVerification

/// `fastraft explore`
struct Explore: ParsableCommand {
  static let configuration = CommandConfiguration(
    commandName: "explore",
    abstract: "Search every schedule within bounds for one that breaks a safety property, on the real core.",
    discussion: """
      A schedule is a list of large steps. A proposal reaches a node. A node starts an election, a voter answers, or a candidate wins with a \
      quorum. A node receives a part of a term's log, crashes, or compacts its log. Votes, acknowledgements and commits follow at \
      once. A message that was sent may arrive at any time, twice, or never.

      With --from the search starts at the end of a scenario. Its commands are read as such steps. In its cluster the fast track is on, and \
      S1 leads term 1. The scenario must not use what a search has no step for: membership changes, transfers, pre-votes, and slow disks.

      With --change leaders may change the members once. Nodes that join start as learners, and --nodes counts them.

      With --ticks, --pre-vote or --check-quorum the search takes the steps of fastraft onward, from the same start. Clients \
      propose one value for each user index, and read once with --reads. Logs are not compacted there.

      With --slow-disks writes wait for the disk while the node continues (asynchronous storage writes). Each write may become durable at any \
      time, in order, and only then are the messages that depend on it sent. A crash loses the waiting writes. Messages from before the crash \
      may still arrive. A node that has forgotten its term may start an election in it again. "S3→S2′" answers S2's second-to-last request.

      If the scenario itself breaks a safety property, it is the counterexample. If no steps of a search can show this, the program names \
      the line.

      States that differ only in node names, or by swapping two competing values, count as one. The search looks at the nearest states \
      first, so it finds a shortest schedule. The result does not depend on the number of cores. Only the time does.

      Exit status: 0 nothing found and nothing left within the bounds; 1 a safety property is broken; 2 a file cannot be used; 3 the search \
      is not complete; 64 a bad argument.
      """)

  @OptionGroup var limits: ExploreLimits

  @OptionGroup var clocks: ClockLimits

  @Option(
    name: .long,
    help: ArgumentHelp("Start from the end of this scenario (a file, or a built-in one by name).", valueName: "scenario"))
  var from: String?

  @Option(
    name: .long,
    help: ArgumentHelp("Switch a rule off. fastraft explore --mutants lists the rules. The option may be repeated.", valueName: "rule"))
  var `break`: [String] = []

  @Flag(name: .long, help: "List the rules that can be switched off.")
  var mutants = false

  @Flag(name: .long, help: "Search once for each rule that can be switched off, or that --break names. Print a table in Markdown.")
  var eachMutant = false

  @Option(
    name: .long,
    help: ArgumentHelp(
      "Where a counterexample is written as a scenario file. With --each-mutant it is a directory for all of them.", valueName: "path"))
  var output: String?

  @Flag(
    name: .long,
    help: """
      Look at the newest state first, instead of the nearest one. This reaches far states early, and uses one core. If the search reaches \
      the --steps limit, it cannot tell whether it was complete, and exits with status 3.
      """)
  var depthFirst = false

  @Flag(
    name: .long,
    help: """
      Search by single messages instead of large steps: one message arrives, or one node does something, and nothing follows by itself. This \
      suits small bounds, or a search with --steps or --states.
      """)
  var fine = false

  @Option(name: .long, help: ArgumentHelp("Stop after this many distinct states.", valueName: "count"))
  var states: Int?

  @Option(name: .long, help: ArgumentHelp("Check these properties only, separated by commas.", valueName: "names"))
  var properties: String?

  @Option(
    name: .long,
    help: ArgumentHelp(
      "Print the result as a row of a table in Markdown, or as a table with this row. With --each-mutant, print its rows or the whole table.",
      valueName: "row|table"))
  var markdown: ExploreTable.Extent?

  @OptionGroup var options: SearchOptions

  func validate() throws {
    if let validationError = limits.bounds.validationError { throw ValidationError("--\(validationError)") }
    try Mutant.requireKnown(`break`, option: "--break")
    for mutant in eachMutant ? [] : `break`.compactMap(Mutant.named) {
      guard let reason = mutant.beyondSearch(bounds: limits.bounds) else { continue }
      throw ValidationError(
        "--break \(mutant.name): it needs \(reason), which this search does not include; expected \(limits.needed(by: mutant))another "
          + "rule, or: "
          + "fastraft run \(mutant.scenarioName)")
    }
    if let jobs = options.jobs, jobs > 1, depthFirst { throw ValidationError("--jobs \(jobs): expected 1, or none, with --depth-first") }
    if fine && (from != nil || eachMutant) {
      throw ValidationError("--fine: expected without \(from != nil ? "--from" : "--each-mutant"), which is for macro steps")
    }
    try limits.fastTrack.reject(if: limits.classic, with: "--classic")
    try limits.fastTrack.reject(if: from != nil, with: "--from; use fastraft onward")
    try limits.fastTrack.reject(if: eachMutant, with: "--each-mutant")
    if from != nil && (limits.classic || limits.slowDisks) {
      throw ValidationError(
        "--from: expected without \(limits.classic ? "--classic" : "--slow-disks"), which cannot start from a scenario")
    }
    if eachMutant && (limits.classic || limits.slowDisks) {
      throw ValidationError(
        "--each-mutant: expected without \(limits.classic ? "--classic" : "--slow-disks"), since its searches set it themselves")
    }
    if limits.bounds.change != nil && (fine || from != nil) {
      throw ValidationError(
        "\(limits.joining ? "--joining" : "--change"): expected without \(fine ? "--fine" : "--from"), which has no configuration changes")
    }
    if from != nil && (mutants || eachMutant) {
      throw ValidationError("--from: expected without \(mutants ? "--mutants" : "--each-mutant"), which chooses its own start")
    }
    _ = try chosenProperties()
    try validateCombinations()
  }

  private func validateCombinations() throws {
    var others = [("--depth-first", depthFirst), ("--each-mutant", eachMutant), ("--markdown", markdown != nil)]
    if options.checkpoints != nil, let (name, _) = others.first(where: \.1) {
      throw ValidationError("--checkpoints: expected without \(name)")
    }
    if fine && limits.reads { throw ValidationError("--reads: expected without --fine, which has none") }
    if limits.joining && limits.change != nil { throw ValidationError("--joining: expected without --change") }
    if eachMutant && (limits.change != nil || limits.reads || options.open) {
      throw ValidationError(
        "--each-mutant: expected without --change, --reads and --open, since it makes many searches with bounds of their own")
    }
    guard clocks.areGiven else { return }
    others += [
      ("--values", limits.values > 2), ("--log", limits.log != nil), ("--compactions", limits.compactions > 1),
      ("--fine", fine), ("--from", from != nil), ("--change", limits.bounds.change != nil), ("--properties", properties != nil),
      ("--slow-application", limits.slowApplication), ("--repeated-requests", limits.repeatedRequests),
    ]
    if let (name, _) = others.first(where: \.1) {
      throw ValidationError("\(name): expected without --ticks, --pre-vote and --check-quorum; fastraft onward takes any cluster")
    }
    try clocks.bounds(limits).validate()
  }

  /// Affects only the running time.
  private var coreCount: Int { depthFirst ? 1 : options.coreCount }

  private func chosenProperties() throws -> Set<ExplorationViolation.Property> {
    guard let properties else { return Set(ExplorationViolation.Property.allCases) }
    var chosen: Set<ExplorationViolation.Property> = []
    for name in properties.split(separator: ",", omittingEmptySubsequences: false).map(String.init) {
      guard let property = ExplorationViolation.Property(rawValue: name) else {
        let known = ExplorationViolation.Property.allCases.map(\.rawValue).joined(separator: " ")
        throw ValidationError("--properties \(name): expected one of \(known)")
      }
      chosen.insert(property)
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
      throw Failure.failed("\(output ?? "the scenario") is not written: the simulation cannot reproduce this schedule")
    }
    var runner = ScenarioRunner(scenario: scenario, file: "counterexample")
    _ = runner.runToEnd()
    if markdown == nil { try Output.line("In the simulation, where values may be renamed:") }
    let find = FoundViolation(run: runner.run, text: scenario.text)
    try find.report(output: output, isSilent: markdown != nil)
    if options.open { try find.open() }
  }
}
