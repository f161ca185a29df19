import Raft
import Runs
import Simulation

/// The model of an ``OnwardSearch``, except that its goal is a condition rather than a violation.
struct ConditionModel: SearchModel {
  private var simulation: SimulationModel
  private let condition: Expectation
  /// What the last step has brought about.
  private(set) var violation: String?

  init(_ simulation: SimulationModel, condition: Expectation) {
    self.simulation = simulation
    self.condition = condition
  }

  mutating func next(after choice: OnwardChoice, from state: SimulationState) -> SimulationState? {
    var tracker = ConditionTracker(condition, in: Run(lookingAt: state.cluster))
    var news: String?
    var next = state
    next.execute(choice) { record, cluster in
      if news == nil { news = tracker.news(of: record, in: Run(lookingAt: cluster)) }
    }
    violation = news
    return next
  }

  func counterexample(_ steps: [OnwardStep], from start: Void, _ violation: String) -> [Input] { steps.flatMap { $0.inputs } }
  func note(_ waiting: Void, by step: OnwardStep?, in coverage: inout Void) {}

  func initialStates() -> [SimulationState] { simulation.initialStates() }
  func listActions(in state: SimulationState, into actions: inout [OnwardChoice]) { simulation.listActions(in: state, into: &actions) }
  func isWithinBoundary(_ state: SimulationState) -> Bool { simulation.isWithinBoundary(state) }
  func kind(of choice: OnwardChoice) -> Int { simulation.kind(of: choice) }
  func step(to state: SimulationState, by choice: OnwardChoice) -> OnwardStep { simulation.step(to: state, by: choice) }
  func fingerprint(of state: SimulationState) -> Fingerprint { state.fingerprint }
  func waiting(_ state: SimulationState) {}

  mutating func state(_ waiting: Void, number: StateNumber, _ visited: borrowing VisitedStates<OnwardStep>) -> SimulationState {
    simulation.state(waiting, number: number, visited)
  }
}
