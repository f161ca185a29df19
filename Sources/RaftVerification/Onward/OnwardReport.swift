import RaftSimulation

/// How far an ``OnwardSearch`` has come.
@dynamicMemberLookup
public struct OnwardReport: Hashable, Sendable {
  /// A row of inputs that breaks a safety property.
  public struct Counterexample: Hashable, Sendable {
    /// The steps from the state where the search began; each is one choice and what follows it at once.
    public var steps: [[Input]]
    /// What the last step breaks.
    public var violation: Violation

    /// All inputs, in order.
    public var inputs: [Input] { steps.flatMap { $0 } }
  }

  /// What every search tells.
  public var progress = SearchProgress()
  /// How often each kind of step led to a state that had not been met, in the order of ``OnwardChoice/Kind``.
  public var stepsByKind = [Int](repeating: 0, count: OnwardChoice.Kind.allCases.count)
  /// What was found.
  public var counterexample: Counterexample?

  public init() {}

  init(_ search: Search<SimulationModel>) {
    progress = search.progress
    stepsByKind = search.coverage
    counterexample = search.counterexample
  }

  /// What every search tells.
  public subscript<Value>(dynamicMember path: KeyPath<SearchProgress, Value>) -> Value { progress[keyPath: path] }

  /// What the steps were: `deliver 812, campaign 40`.
  public var coverage: String {
    OnwardChoice.Kind.allCases.filter { stepsByKind[$0.rawValue] > 0 }.map { "\($0) \(stepsByKind[$0.rawValue])" }.joined(separator: ", ")
  }
}
