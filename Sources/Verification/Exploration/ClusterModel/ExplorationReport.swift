import StateSearch

/// The progress and result of an ``Explorer``.
@dynamicMemberLookup
package struct ExplorationReport: Hashable, Sendable {
  /// A schedule that violates a safety property.
  package struct Counterexample: Hashable, Sendable {
    /// The steps, starting from the initial state.
    package var schedule: [ScheduleStep]
    /// The violation caused by the last step.
    package var violation: ExplorationViolation
  }

  /// The statistics common to all searches.
  package var progress = SearchProgress()
  /// The number of distinct states of individual nodes.
  package var nodeStates = 0
  /// The number of state-changing steps of each kind, indexed by ``StepKind``.
  package var stepsByKind: [Int] = Array(repeating: 0, count: StepKind.allCases.count)
  /// The number of states in which an entry is committed on the fast track but not yet on the classic track.
  package var statesFastAhead = 0
  /// The counterexample, if one was found.
  package var counterexample: Counterexample?

  package init() {}

  init(_ search: Search<ClusterModel<some StepGranularity>>) {
    progress = search.progress
    nodeStates = search.coverage.nodeStates.count
    stepsByKind = Array(search.changesByKind.prefix(StepKind.allCases.count))
    statesFastAhead = search.coverage.statesFastAhead
    counterexample = search.counterexample
  }

  /// Forwards to the properties of ``progress``.
  package subscript<Value>(dynamicMember path: KeyPath<SearchProgress, Value>) -> Value { progress[keyPath: path] }
}
