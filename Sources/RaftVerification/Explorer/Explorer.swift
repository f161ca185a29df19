import Raft
import RaftSimulation

/// Searches every schedule within bounds for one that breaks a safety property, on the real core.
public struct Explorer: Sendable {
  /// In which order states are looked into.
  public typealias Order = SearchOrder

  /// The bounds.
  public let bounds: ExplorationBounds

  // One of the two; each is a search of its own, so that the compiler makes a loop for each.
  private var macroSteps: Search<ClusterModel<MacroSteps>>?
  private var singleMessages: Search<ClusterModel<SingleMessages>>?

  /// Prepares a search.
  ///
  /// - Parameters:
  ///   - mutants: the rules that are switched off.
  ///   - properties: what is checked.
  ///   - triesBothTies: whether ties end in every way, as the rules allow. Otherwise they end as the core ends them, and symmetry between
  ///     nodes is only nearly sound; such a search is for finding what a scenario can show.
  ///   - tradesValues: whether states that differ in the names of competing values only are one, where that is sound.
  ///   - grain: how much happens in a step.
  ///   - prefix: steps to take first; the search goes on from there.
  ///   - coreCount: on how many cores. Nothing but the time that it takes depends on it.
  public init(
    bounds: ExplorationBounds, order: Order = .breadthFirst, mutants: [Mutant] = [],
    properties: Set<ExplorationViolation.Property> = Set(ExplorationViolation.Property.allCases), triesBothTies: Bool = true,
    tradesValues: Bool = true, grain: Grain = .macroSteps, prefix: [ScheduleStep] = [], coreCount: Int = 1
  ) {
    self.bounds = bounds
    var bounds = bounds
    // That one order is enough rests on nearer states coming first.
    if order == .depthFirst { bounds.triesEveryOrder = true }
    func search<Steps: StepGrain>(_ steps: Steps.Type) -> Search<ClusterModel<Steps>> {
      let model = ClusterModel<Steps>(
        bounds: bounds, mutants: mutants, properties: properties, triesBothTies: triesBothTies, tradesValues: tradesValues, prefix: prefix)
      return Search(model, coverage: NodeCoverage(), order: order, stepsMax: bounds.stepsMax ?? .max, coreCount: coreCount)
    }
    switch grain {
    case .macroSteps: macroSteps = search(MacroSteps.self)
    case .singleMessages: singleMessages = search(SingleMessages.self)
    }
  }

  /// How far it has come.
  public var report: ExplorationReport {
    macroSteps.map { ExplorationReport($0) } ?? singleMessages.map { ExplorationReport($0) } ?? ExplorationReport()
  }

  /// Goes on and looks into so many states.
  ///
  /// - Parameter statesMax: how many distinct states are met at most, give or take those that the last one leads to; nil for any number.
  /// - Returns: whether there is more to do.
  @discardableResult
  public mutating func explore(states count: Int, statesMax: Int? = nil) -> Bool {
    macroSteps?.search(states: count, statesMax: statesMax ?? .max)
      ?? singleMessages?.search(states: count, statesMax: statesMax ?? .max) ?? false
  }

  /// A share of the same search, from its beginning.
  public func shard(_ place: ShardPlace) -> any SearchShard<ExplorationReport.Counterexample> {
    if let macroSteps { return macroSteps.shard(place) }
    guard let singleMessages else { preconditionFailure("an explorer has one of the two searches") }
    return singleMessages.shard(place)
  }

  /// The values in the log of a node where the search starts, such as `N1` and `2x`.
  package func startLog(of node: NodeID) -> [String] {
    macroSteps?.beginning.model.log(of: node, macroSteps!.beginning.start) ?? []
  }

  private var table: NodeTable? { macroSteps?.beginning.model.table ?? singleMessages?.beginning.model.table }

  /// The macro steps to each state that this search has met and another has not. The bounds of both must keep fingerprints.
  package func schedules(missedBy other: Explorer) -> [[ScheduleStep]] {
    guard let search = macroSteps else { return [] }
    var known = Set(other.macroSteps?.coverage.states ?? [])
    return search.coverage.states.enumerated().filter { known.insert($1).inserted }.map {
      search.steps(to: StateNumber($0.offset)).map(ScheduleStep.init(packed:))
    }
  }

  /// The states of single nodes that were met, on one core.
  package var nodeStates: [NodeState] { table?.states ?? [] }

  /// The states along so many ways from the start, and what tells any such state from others.
  package func samples(wayCount: Int) -> (states: [SystemState], fingerprint: (SystemState) -> Fingerprint)? {
    macroSteps?.beginning.model.samples(wayCount: wayCount) ?? singleMessages?.beginning.model.samples(wayCount: wayCount)
  }

  /// What tells the state of a node from others, with all names of nodes in it.
  package func fingerprint(of node: NodeState) -> Fingerprint? {
    table?.fingerprinter(of: node).exact
  }
}

extension ClusterModel {
  fileprivate func samples(wayCount: Int) -> (states: [SystemState], fingerprint: (SystemState) -> Fingerprint) {
    var model = self
    let starts = model.initialStates()
    var states: [SystemState] = []
    for way in 0..<wayCount {
      var state = starts[way % starts.count]
      for ordinal in 0..<40 as Range<UInt64> {
        var actions: [Action] = []
        model.listActions(in: state, into: &actions)
        if actions.isEmpty { break }
        let action = actions[Int(UInt64.drawn(seed: UInt64(way), ordinal: ordinal) % UInt64(actions.count))]
        if let next = model.next(after: action, from: state), model.isWithinBoundary(next) { state = next }
        states.append(state)
      }
    }
    return (states, model.fingerprint)
  }

  /// The values in the log of a node.
  fileprivate func log(of node: NodeID, _ state: SystemState) -> [String] {
    let entries = table.log(summary(state, Int(node) - 1).log).entries
    return entries.map { Content.name(ofCode: Content.code(of: $0, nodeCount: bounds.nodeCount)) }
  }
}
