import Raft
import Simulation
import StateSearch

/// A bounded model checker that runs the real Raft core and searches every schedule for a safety violation.
package struct Explorer: Sendable {
  /// The order in which states are expanded.
  package typealias Order = SearchOrder

  /// The limits of the search.
  package let bounds: ExplorationBounds

  // Exactly one of `macroSteps` and `singleMessages` is set. They have separate types so that the compiler specializes the search loop.
  private(set) var macroSteps: Search<ClusterModel<MacroSteps>>?
  private(set) var singleMessages: Search<ClusterModel<SingleMessages>>?

  /// Creates a search.
  ///
  /// - Parameters:
  ///   - mutants: The rules to disable.
  ///   - properties: The safety properties to check.
  ///   - triesBothTies: Whether to explore every tie-break that the rules allow. If false, only the Raft core's own tie-break is used, so
  ///     symmetry reduction over nodes is not strictly sound. Pass false to find counterexamples that a scenario can reproduce.
  ///   - swapsValues: Whether to merge states that differ only in the names of competing values, when that is sound.
  ///   - granularity: The granularity of a step.
  ///   - prefix: The steps to run before the search starts.
  ///   - coreCount: The number of CPU cores to use. It does not affect the result.
  package init(
    bounds: ExplorationBounds, order: Order = .breadthFirst, mutants: [Mutant] = [],
    properties: Set<ExplorationViolation.Property> = Set(ExplorationViolation.Property.allCases), triesBothTies: Bool = true,
    swapsValues: Bool = true, granularity: Granularity = .macroSteps, prefix: [ScheduleStep] = [], coreCount: Int = 1
  ) {
    self.bounds = bounds
    var bounds = bounds
    // Disable partial-order reduction in a depth-first search, because the reduction relies on breadth-first order.
    if order == .depthFirst { bounds.triesEveryOrder = true }
    func search<Steps: StepGranularity>(_ steps: Steps.Type) -> Search<ClusterModel<Steps>> {
      let model = ClusterModel<Steps>(
        bounds: bounds, mutants: mutants, properties: properties, triesBothTies: triesBothTies, swapsValues: swapsValues, prefix: prefix)
      return Search(model, coverage: NodeCoverage(), order: order, stepsMax: bounds.stepsMax ?? .max, coreCount: coreCount)
    }
    switch granularity {
    case .macroSteps: macroSteps = search(MacroSteps.self)
    case .singleMessages: singleMessages = search(SingleMessages.self)
    }
  }

  /// The progress and result so far.
  package var report: ExplorationReport {
    macroSteps.map { ExplorationReport($0) } ?? singleMessages.map { ExplorationReport($0) } ?? ExplorationReport()
  }

  /// Continues the search, expanding up to `count` states.
  ///
  /// - Parameter statesMax: The maximum number of distinct states to visit, or nil for no limit. The total can exceed this limit, because
  ///   it includes all successors of the last expanded state.
  /// - Returns: Whether the search is unfinished.
  @discardableResult
  package mutating func explore(states count: Int, statesMax: Int? = nil) -> Bool {
    macroSteps?.search(states: count, statesMax: statesMax ?? .max)
      ?? singleMessages?.search(states: count, statesMax: statesMax ?? .max) ?? false
  }

  /// Returns one shard of this search, starting from the initial states.
  package func shard(_ place: ShardContext) -> any SearchShard<ExplorationReport.Counterexample> {
    if let macroSteps { return macroSteps.shard(place) }
    guard let singleMessages else { preconditionFailure("an explorer must have a macro-step or a single-message search") }
    return singleMessages.shard(place)
  }
}
