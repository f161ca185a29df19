import Simulation

/// The progress and result of an ``OnwardSearch``.
package struct OnwardReport: Hashable, Sendable {
  /// A sequence of inputs that violates a safety property.
  package struct Counterexample: Hashable, Sendable {
    /// The steps from the starting state. Each is one choice followed by the deliveries that it triggers.
    package var steps: [[Input]]
    /// The violation caused by the last step.
    package var violation: Violation

    /// All inputs, in order.
    package var inputs: [Input] { steps.flatMap { $0 } }
  }

  /// The statistics common to all searches.
  package var progress = SearchProgress()
  /// The number of new states reached by each kind of step, indexed by ``OnwardChoice/Kind``.
  package var stepsByKind = [Int](repeating: 0, count: OnwardChoice.Kind.allCases.count)
  /// The counterexample, if one was found.
  package var counterexample: Counterexample?

  package init() {}

  init(_ search: Search<SimulationModel>) {
    progress = search.progress
    stepsByKind = search.coverage
    counterexample = search.counterexample
  }

  package var states: Int { progress.states }
  package var frontier: Int { progress.frontier }
  package var depth: Int { progress.depth }
  package var transitions: Int { progress.transitions }
  package var isExhausted: Bool { progress.isExhausted }

  /// The step counts by kind, such as `deliver 812, campaign 40`.
  package var coverage: String {
    OnwardChoice.Kind.allCases.filter { stepsByKind[$0.rawValue] > 0 }.map { "\($0) \(stepsByKind[$0.rawValue])" }.joined(separator: ", ")
  }
}
