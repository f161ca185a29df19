import ArgumentParser
import Exploration
import Runs
import Simulation

/// The state from which a search starts: either the final state of a scenario, or the state in which the first node is the leader.
struct ExploreStart {
  /// The steps that lead from the initial state to the state at which the search starts.
  var prefix: [ScheduleStep] = []
  /// The limits of the search. With a scenario, the node count is taken from the scenario.
  var bounds: ExplorationBounds
  /// The mutants given on the command line, plus those that the scenario enables.
  var mutants: [Mutant]
  /// A description of a safety violation in the starting scenario. Set only if the scenario violates a safety property and the search's
  /// macro steps are too coarse to reproduce the violation.
  var violation: String?

  /// Loads the scenario, if one is given, and converts its commands to macro steps. A macro step is one action of a node together with the
  /// votes, acknowledgements and commits that result from it.
  ///
  /// - Throws: ``Failure`` if the scenario can't be expressed in macro steps, or conflicts with `--nodes`.
  init(from file: String?, limits: ExploreLimits, mutants: [Mutant]) throws {
    bounds = limits.bounds
    self.mutants = mutants
    guard let file else { return }
    let (scenario, line) = try ScenarioSource.loadWithSettingsLine(file)
    let nodeCount = scenario.settings.nodeCount
    if let asked = limits.nodes, asked != nodeCount {
      throw Failure(message: "--nodes \(asked): expected \(nodeCount), as \(file) has, or no --nodes with --scenario", status: 64)
    }
    guard nodeCount <= ExplorationBounds.nodeCountMax else {
      throw Failure.unusable("\(file):\(line): \(nodeCount) nodes; expected at most \(ExplorationBounds.nodeCountMax) for a search")
    }
    bounds.nodeCount = nodeCount
    bounds.options = scenario.settings.options
    self.mutants = scenario.settings.mutants + mutants.filter { !scenario.settings.mutants.contains($0) }
    do {
      switch try ScheduleReader.schedule(of: scenario, mutants: self.mutants, bounds: bounds, file: file, settingsLine: line) {
      case .steps(let steps): prefix = steps
      case .breaks(let line, let broken): violation = "\(file):\(line): \(broken)"
      }
    } catch {
      throw Failure.unusable("\(error)")
    }
  }
}
