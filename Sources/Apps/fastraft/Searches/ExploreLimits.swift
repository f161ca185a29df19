import ArgumentParser
import Exploration
import Simulation
import Trials

/// The options that bound a search.
struct ExploreLimits: ParsableArguments {
  @Option(
    name: .long,
    help: ArgumentHelp("The number of nodes. (default: 3, or the scenario's node count if you use --scenario)", valueName: "count"))
  var nodes: Int?

  @Option(
    name: .long,
    help: ArgumentHelp(
      "The highest log index at which clients may propose values. Index 1 holds the first leader's no-op.", valueName: "index"))
  var userIndexes = 3

  @Option(
    name: .long,
    help: ArgumentHelp(
      "The highest index that a log may reach. (default: the value of --user-indexes, plus one for each term after the first)",
      valueName: "index"))
  var log: Int?

  @Option(name: .long, help: ArgumentHelp("The highest term that a node may reach.", valueName: "term"))
  var terms = 3

  @Option(
    name: .long, help: ArgumentHelp("The number of different values that clients may propose for the same log index.", valueName: "count"))
  var values = 2

  @Option(
    name: .long, help: ArgumentHelp("The maximum number of node crashes in a schedule. Each crashed node restarts.", valueName: "count"))
  var crashes = 1

  @Option(name: .long, help: ArgumentHelp("The maximum number of log compactions in a schedule.", valueName: "count"))
  var compactions = 1

  @Option(name: .long, help: ArgumentHelp("The maximum number of steps in a schedule. (default: any number)", valueName: "count"))
  var steps: Int?

  @Option(
    name: .long,
    help: ArgumentHelp(
      "Let leaders make one membership change of the given kind: "
        + PlannedChange.allCases.map { "\($0.rawValue) (\($0.words))" }.joined(separator: ", ") + ".",
      valueName: "kind"))
  var change: PlannedChange?

  @Flag(name: .long, help: "Let the highest-numbered node join the cluster during the search. This is short for --change promote.")
  var joining = false

  @Flag(name: .long, help: "Let clients read from leaders, and check that no read is stale.")
  var reads = false

  @Flag(name: .long, help: "Use classic Raft, without the fast track.")
  var classic = false

  @OptionGroup(title: "Protocol settings") var optional: OptionalSettingFlags<SettingsWithoutTimeouts>

  @Flag(
    name: .long,
    help: """
      Make storage writes asynchronous. Each write may become durable at any time. A crash loses the pending writes, and messages from \
      before the crash may still arrive.
      """)
  var slowDisks = false

  @Flag(name: .long, help: "Let one node's state machine lag, so that it may apply committed entries arbitrarily late.")
  var slowApplication = false

  @Flag(name: .long, help: "Let a vote request be redelivered to a voter that has already granted it.")
  var repeatedRequests = false

  /// Returns the option that a search needs in order to expose the mutant, or an empty string if no option helps. The option is followed by
  /// a comma and a space, as in `--reads, `, so that it can be inserted into an error message.
  func needed(by mutant: Mutant) -> String {
    var changing = bounds
    var slow = bounds
    var reading = bounds
    changing.change = .promote
    slow.hasSlowDisks = true
    reading.hasReads = true
    if mutant.missingSearchFeature(bounds: changing) == nil { return "--joining, " }
    if mutant.missingSearchFeature(bounds: slow) == nil { return "--slow-disks, " }
    return mutant.missingSearchFeature(bounds: reading) == nil ? "--reads, " : ""
  }

  var bounds: ExplorationBounds {
    var bounds = ExplorationBounds(
      nodeCount: nodes ?? 3, userIndexMax: userIndexes, indexMax: log ?? userIndexes &+ terms &- 1, termMax: terms, valuesPerIndex: values,
      crashesMax: crashes, compactionsMax: compactions, stepsMax: steps, change: change ?? (joining ? .promote : nil))
    bounds.isClassic = classic
    bounds.options = optional.options
    bounds.hasReads = reads
    bounds.hasSlowDisks = slowDisks
    bounds.hasSlowApplication = slowApplication
    bounds.repeatsRequests = repeatedRequests
    return bounds
  }
}

extension PlannedChange: ExpressibleByArgument {}
