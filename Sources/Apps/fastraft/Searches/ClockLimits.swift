import ArgumentParser
import Presentation
import Raft
import RaftExplorer
import RaftSearch
import RaftSession
import RaftSimulation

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
    (bounds.termsMax, bounds.proposalsMax, bounds.crashesMax) = (limits.terms - 1, limits.userIndexes - 1, limits.crashes)
    (bounds.readsMax, bounds.ticksMax) = (limits.reads ? 1 : 0, ticks)
    return bounds
  }

  /// Returns the run that the search starts from, in which S1 leads term 1.
  func start(_ limits: ExploreLimits, mutants: [Mutant]) throws -> Run {
    var settings = ClusterSettings(nodeCount: limits.bounds.nodeCount, seed: 1, fastPath: !limits.classic)
    settings.options = limits.optional.options
    (settings.preVote, settings.checkQuorum) = (preVote, checkQuorum)
    if limits.optional.recommended { settings.adoptRecommended() }
    (settings.electionTicks, settings.hasSlowDisks, settings.mutants) = (2, limits.slowDisks, mutants)
    var run = Run(settings: settings)
    run.apply(.campaign(1))
    _ = try? run.perform(.settle())
    return run
  }
}
