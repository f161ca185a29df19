import RaftSimulation

/// The progress and result of an ``OnwardSearch``.
public struct OnwardReport: Hashable, Sendable {
  /// A sequence of inputs that violates a safety property.
  public struct Counterexample: Hashable, Sendable {
    /// The steps from the starting state. Each is one choice followed by the deliveries that it triggers.
    public var steps: [[Input]]
    /// The violation caused by the last step.
    public var violation: Violation

    /// All inputs, in order.
    public var inputs: [Input] { steps.flatMap { $0 } }
  }

  /// The statistics common to all searches.
  public var progress = SearchProgress()
  /// The number of new states reached by each kind of step, indexed by ``OnwardChoice/Kind``.
  public var stepsByKind = [Int](repeating: 0, count: OnwardChoice.Kind.allCases.count)
  /// The counterexample, if one was found.
  public var counterexample: Counterexample?

  public init() {}

  init(_ search: Search<SimulationModel>) {
    progress = search.progress
    stepsByKind = search.coverage
    counterexample = search.counterexample
  }

  public var states: Int { progress.states }
  public var frontier: Int { progress.frontier }
  public var depth: Int { progress.depth }
  public var transitions: Int { progress.transitions }
  public var isExhausted: Bool { progress.isExhausted }

  /// The step counts by kind, such as `deliver 812, campaign 40`.
  public var coverage: String {
    OnwardChoice.Kind.allCases.filter { stepsByKind[$0.rawValue] > 0 }.map { "\($0) \(stepsByKind[$0.rawValue])" }.joined(separator: ", ")
  }
}
