/// How far an ``Explorer`` has come.
@dynamicMemberLookup
public struct ExplorationReport: Hashable, Sendable {
  /// A schedule that breaks a safety property.
  public struct Counterexample: Hashable, Sendable {
    /// The steps, from the start state.
    public var schedule: [ScheduleStep]
    /// What the last step breaks.
    public var violation: ExplorationViolation
  }

  /// What every search tells.
  public var progress = SearchProgress()
  /// How many different states single nodes were in.
  public var nodeStates = 0
  /// How often each kind of step changed something, in the order of ``StepKind``.
  public var stepsByKind: [Int] = Array(repeating: 0, count: StepKind.allCases.count)
  /// States in which something is committed fast that is not committed classically.
  public var statesFastAhead = 0
  /// What was found.
  public var counterexample: Counterexample?

  public init() {}

  init(_ search: Search<ClusterModel<some StepGrain>>) {
    progress = search.progress
    nodeStates = search.coverage.nodeStates.count
    stepsByKind = Array(search.changesByKind.prefix(StepKind.allCases.count))
    statesFastAhead = search.coverage.statesFastAhead
    counterexample = search.counterexample
  }

  /// What every search tells.
  public subscript<Value>(dynamicMember path: KeyPath<SearchProgress, Value>) -> Value { progress[keyPath: path] }
}
