import ArgumentParser
import Exploration
import StateSearch

/// The options that bound a search from an event of a scenario.
struct OnwardLimits: ParsableArguments {
  @Option(name: .long, help: ArgumentHelp("The maximum number of steps in a schedule.", valueName: "count"))
  var steps = OnwardBounds().stepsMax

  @Option(
    name: .long,
    help: ArgumentHelp(
      "Stop the search after visiting this many distinct states. (default: 200000, or no limit with --checkpoints)", valueName: "count"))
  var states: Int?

  @Option(
    name: .long, help: ArgumentHelp("The maximum number of new terms during the search.", valueName: "count"))
  var terms = OnwardBounds().termsMax

  @Option(name: .long, help: ArgumentHelp("The maximum number of values that clients may propose during the search.", valueName: "count"))
  var proposals = OnwardBounds().proposalsMax

  @Option(
    name: .long, help: ArgumentHelp("The maximum number of node crashes in a schedule. Each crashed node restarts.", valueName: "count"))
  var crashes = OnwardBounds().crashesMax

  @Option(
    name: .long,
    help: ArgumentHelp("The maximum number of restarts of nodes that are down when the search begins.", valueName: "count"))
  var restarts = OnwardBounds().restartsMax

  @Option(name: .long, help: ArgumentHelp("The maximum number of heartbeat rounds in a schedule.", valueName: "count"))
  var heartbeats = OnwardBounds().heartbeatsMax

  @Option(name: .long, help: ArgumentHelp("The maximum number of linearizable reads in a schedule.", valueName: "count"))
  var reads = OnwardBounds().readsMax

  @Option(
    name: .long,
    help: ArgumentHelp(
      "The maximum number of membership changes. Replacing one node with another counts as one change.", valueName: "count"))
  var changes = OnwardBounds().changesMax

  @Option(
    name: .long,
    help: ArgumentHelp(
      "The maximum number of clock ticks. Each advances one node's clock, so timers and leases can expire.", valueName: "count"))
  var ticks = OnwardBounds().ticksMax

  var bounds: OnwardBounds {
    var bounds = OnwardBounds()
    bounds.stepsMax = steps
    bounds.termsMax = terms
    bounds.proposalsMax = proposals
    bounds.crashesMax = crashes
    bounds.restartsMax = restarts
    bounds.heartbeatsMax = heartbeats
    bounds.readsMax = reads
    bounds.changesMax = changes
    bounds.ticksMax = ticks
    return bounds
  }
}

extension OnwardBounds {
  /// Throws a validation error that names the command-line option if a bound is out of range.
  func validate() throws {
    if let validationError { throw ValidationError("--\(validationError.split(separator: "=", maxSplits: 1).joined(separator: " "))") }
  }
}
