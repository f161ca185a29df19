import Raft
import Runs
import Simulation

/// Finds out whether faults are in the way of something, by removing them on a copy of the cluster and letting time pass.
///
/// It keeps the futures that it has worked out, so further questions about one state cost little.
struct FaultExperiment {
  private struct Future {
    /// The state at the end of each tick, as far as it has been asked for.
    var states: [Cluster] = []
    var schedule: TimedSchedule?
  }

  let cluster: Cluster
  private let goal: Goal?
  /// By the inputs with which each begins.
  private var futures: [[Input]: Future] = [:]
  /// The inputs that deliver all that is under way, and so lead to the first state of the future without repairs.
  private(set) var deliveries: [Input] = []

  /// - Parameter goal: If given, messages take their time, and a user works toward the goal. Otherwise each message arrives in the tick
  ///   in which it is sent, and nobody acts.
  init(_ cluster: Cluster, toward goal: Goal? = nil) {
    self.cluster = cluster
    self.goal = goal
  }

  /// Whether a wait ends at least `margin` ticks sooner without some faults than with them.
  ///
  /// - Parameters:
  ///   - others: Faults that are removed in both futures.
  ///   - isClean: What must hold too for the repair to count.
  mutating func helpsToRemove(
    _ faults: [Fault], besides others: [Fault] = [], margin: Int, until isOver: (Cluster) -> Bool,
    leaving isClean: (Cluster) -> Bool = { _ in true }
  ) -> Bool {
    let limit = Rehearsal(cluster).tickCountMax - margin
    let end = firstTick(after: (faults + others).repairs, atMost: limit) { isOver($0) && isClean($0) }
    guard let end else { return false }
    return firstTick(after: others.repairs, atMost: end.number + margin - 1, where: isOver) == nil
  }

  /// The first tick at whose end a condition holds after some inputs. Nil if it does not hold soon.
  mutating func firstTick(after inputs: [Input], atMost limit: Int? = nil, where holds: (Cluster) -> Bool) -> (number: Int, state: Cluster)?
  {
    for number in 0...(limit ?? Rehearsal(cluster).tickCountMax) {
      if number == futures[inputs]?.states.count ?? 0 {
        if isCutShort(inputs) { return nil }
        rehearseTick(after: inputs)
      }
      if let state = futures[inputs]?.states[number], holds(state) { return (number, state) }
    }
    return nil
  }

  /// It runs to the end, so that one answer does not depend on how far other questions have looked.
  mutating func lastState(after inputs: [Input]) -> Cluster? {
    _ = firstTick(after: inputs) { _ in false }
    return futures[inputs]?.states.last
  }

  /// Whether the future ran out of events, which proves nothing.
  func isCutShort(_ inputs: [Input]) -> Bool {
    futures[inputs]?.states.last?.eventCount ?? 0 >= cluster.eventCount + Rehearsal.eventCountMax
  }

  private mutating func rehearseTick(after inputs: [Input]) {
    var future = futures[inputs] ?? Future()
    let isFirst = future.states.isEmpty
    var rehearsal = Rehearsal(future.states.last ?? cluster.applying(inputs))
    if isFirst, let goal { future.schedule = TimedSchedule(for: goal, in: cluster, repaired: rehearsal.state) }
    let armed = rehearsal.state.nodes.filter { $0.isAlive && $0.crashPoint != nil }.map { $0.id }
    func next(in state: Cluster) -> Input? {
      if future.schedule != nil { return future.schedule?.nextInput(in: state) }
      // An armed crash must not turn into a new fault.
      if let crashed = armed.first(where: { state.running($0) == nil }) { return .restart(crashed) }
      return state.awaitsTick ? nil : state.nextStepInput
    }
    if !isFirst { rehearsal.apply(.tick(nil)) }
    rehearsal.run(until: { _ in false }, next: next)
    if isFirst && inputs.isEmpty { deliveries = rehearsal.inputs }
    future.states.append(rehearsal.state)
    futures[inputs] = future
  }
}
