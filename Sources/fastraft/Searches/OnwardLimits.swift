import ArgumentParser
import RaftVerification

/// The options that bound a search from an event of a scenario.
struct OnwardLimits: ParsableArguments {
  @Option(name: .long, help: ArgumentHelp("The maximum number of steps in a schedule.", valueName: "count"))
  var steps = OnwardBounds().stepsMax

  @Option(
    name: .long,
    help: ArgumentHelp("Stop after this many distinct states. (default: 200000, and any number with --checkpoints)", valueName: "count"))
  var states: Int?

  @Option(name: .long, help: ArgumentHelp("The maximum number of new terms.", valueName: "count"))
  var terms = OnwardBounds().termsMax

  @Option(name: .long, help: ArgumentHelp("The maximum number of new proposals.", valueName: "count"))
  var proposals = OnwardBounds().proposalsMax

  @Option(name: .long, help: ArgumentHelp("The maximum number of crashes with a restart.", valueName: "count"))
  var crashes = OnwardBounds().crashesMax

  @Option(name: .long, help: ArgumentHelp("The maximum number of restarts of nodes that are down.", valueName: "count"))
  var restarts = OnwardBounds().restartsMax

  @Option(name: .long, help: ArgumentHelp("The maximum number of rounds of heartbeats.", valueName: "count"))
  var heartbeats = OnwardBounds().heartbeatsMax

  @Option(name: .long, help: ArgumentHelp("The maximum number of linearizable reads.", valueName: "count"))
  var reads = OnwardBounds().readsMax

  @Option(
    name: .long,
    help: ArgumentHelp("The maximum number of membership changes. A swap of two nodes counts as one.", valueName: "count"))
  var changes = OnwardBounds().changesMax

  @Option(
    name: .long,
    help: ArgumentHelp("The maximum number of ticks of individual clocks, which make timers and leases expire.", valueName: "count"))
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
