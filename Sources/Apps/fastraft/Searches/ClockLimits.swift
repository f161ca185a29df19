import ArgumentParser
import Exploration
import Presentation
import Raft
import Runs
import Simulation
import StateSearch

/// The options of `fastraft explore` that involve clocks. By default the command searches a simplified model without clocks. With any of
/// these options it searches the full simulation instead, as `fastraft onward` does.
struct ClockLimits: ParsableArguments {
  @Option(
    name: .long,
    help: ArgumentHelp(
      "The maximum number of clock ticks. Each advances one node's clock, and an election timeout is two ticks.", valueName: "count"))
  var ticks = 0

  @Flag(name: .long, help: "Make nodes ask for pre-votes before they start an election.")
  var preVote = false

  @Flag(name: .long, help: "Make a leader step down when it loses its quorum, and make a follower refuse to vote while it has a leader.")
  var checkQuorum = false

  var areGiven: Bool { ticks != 0 || preVote || checkQuorum }

  func bounds(_ limits: ExploreLimits) -> OnwardBounds {
    var bounds = OnwardBounds()
    bounds.stepsMax = limits.steps ?? OnwardBounds.Setting.steps.range.upperBound
    bounds.termsMax = limits.terms - 1
    bounds.proposalsMax = limits.userIndexes - 1
    bounds.crashesMax = limits.crashes
    bounds.readsMax = limits.reads ? 1 : 0
    bounds.ticksMax = ticks
    return bounds
  }

  /// Returns the run that the search starts from, in which S1 leads term 1.
  func start(_ limits: ExploreLimits, mutants: [Mutant]) throws -> Run {
    var settings = ClusterSettings(nodeCount: limits.bounds.nodeCount, seed: 1, fastPath: !limits.classic)
    settings.options = limits.optional.options
    settings.preVote = preVote
    settings.checkQuorum = checkQuorum
    if limits.optional.recommended { settings.adoptRecommended() }
    settings.electionTicks = 2
    settings.hasSlowDisks = limits.slowDisks
    settings.mutants = mutants
    var run = Run(settings: settings)
    run.apply(.campaign(1))
    _ = try? run.perform(.settle())
    return run
  }
}
