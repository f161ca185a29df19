import Raft
import Runs
import Simulation

/// A recorded step of an ``OnwardSearch``, with enough information to replay it.
package struct OnwardStep: Sendable {
  var kind: OnwardChoice.Kind
  var inputs: [Input]
}

/// A search model whose states are whole simulated clusters.
///
/// A cluster takes about a hundred times as much memory as the sequence of steps that leads to it. The queue of unexpanded states therefore
/// stores no clusters, and each cluster is rebuilt by replaying its steps.
package struct SimulationModel: SearchModel {
  let bounds: OnwardBounds
  private let termMax: Term
  private let values: [String]
  private let start: SimulationState
  /// The parent of the last expanded state. It is cached because adjacent states in the frontier often share a parent.
  private var origin: SimulationState
  package private(set) var violation: Violation?

  /// - Parameter firstValue: What to propose first, instead of the suggested value.
  init(from run: Run, bounds: OnwardBounds, firstValue: String? = nil) {
    self.bounds = bounds
    termMax = run.cluster.nodes.reduce(Term(0)) { max($0, $1.disk.hardState.term) } + UInt64(bounds.termsMax)
    let suggested = run.suggestedValues(count: bounds.proposalsMax)
    values = firstValue.map { first in [first] + suggested.filter { $0 != first } } ?? suggested
    start = SimulationState(run.cluster, bounds: bounds)
    origin = start
  }

  package func initialStates() -> [SimulationState] { [start] }

  package func listActions(in state: SimulationState, into actions: inout [OnwardChoice]) {
    actions = choices(in: state.cluster, budgetUsed: state.budgetUsed)
  }

  func choices(in cluster: Cluster, budgetUsed: OnwardBudgetUsed) -> [OnwardChoice] {
    OnwardChoice.deliveries(in: cluster) + actions(in: cluster, budgetUsed: budgetUsed)
  }

  func actions(in cluster: Cluster, budgetUsed: OnwardBudgetUsed) -> [OnwardChoice] {
    OnwardChoice.actions(in: cluster, budgetUsed: budgetUsed, bounds: bounds, termMax: termMax, values: values)
  }

  package mutating func next(after choice: OnwardChoice, from state: SimulationState) -> SimulationState? {
    var next = state
    next.execute(choice)
    let known = state.cluster.violations.count
    violation = next.cluster.violations.count > known ? next.cluster.violations[known] : nil
    return next
  }

  /// Whether every node's term is within the bound. With ticks enabled, an election timeout can raise a term beyond it.
  package func isWithinBoundary(_ state: SimulationState) -> Bool {
    bounds.ticksMax == 0 || state.cluster.nodes.allSatisfy { $0.disk.hardState.term <= termMax }
  }

  package func kind(of choice: OnwardChoice) -> Int { choice.kind.rawValue }
  package func step(to state: SimulationState, by choice: OnwardChoice) -> OnwardStep {
    OnwardStep(kind: choice.kind, inputs: state.inputs)
  }
  package func fingerprint(of state: SimulationState) -> Fingerprint { state.fingerprint }

  package func note(_ waiting: Void, by step: OnwardStep?, in coverage: inout [Int]) {
    if let step { coverage[step.kind.rawValue] += 1 }
  }

  package func counterexample(_ steps: [OnwardStep], from start: Void, _ violation: Violation) -> OnwardReport.Counterexample {
    .init(steps: steps.map { $0.inputs }, violation: violation)
  }
}

extension SimulationModel {
  package func waiting(_ state: SimulationState) {}

  package mutating func state(_ waiting: Void, number: StateNumber, _ visited: borrowing VisitedStates<OnwardStep>) -> SimulationState {
    if visited.isStart(number) { return start }
    let parent = visited.parent(of: number)
    if origin.number != parent {
      origin = start
      for step in visited.path(to: parent).steps { origin.take(step, number: parent) }
    }
    var state = origin
    state.take(visited.step(to: number), number: number)
    state.updateFingerprints()
    return state
  }
}
