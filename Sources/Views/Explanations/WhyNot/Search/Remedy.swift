import Raft
import Runs
import Simulation

/// A way to get a stuck cluster moving again: the faults to undo, followed by the commands to run.
struct Remedy: Hashable, Sendable {
  var faults: [Fault]
  var actions: [Input]
  /// The number of ticks to wait before each action. Zero means that the action runs immediately, before any message is delivered.
  var pauses: [Int] = []
  var outcome: GoalOutcome

  private static let actionCountMax: Int = 10
  /// The maximum number of events to simulate while minimizing the list of faults to undo.
  private static let shrinkEventCountMax: Int = 2500

  /// Searches for a way to reach the goal by undoing the suspected faults or, if that fails, all faults. The search then tries to minimize
  /// the list of faults to undo.
  ///
  /// - Parameters:
  ///   - isStrict: Whether to reject a remedy that commits a value other than the expected one.
  ///   - action: Returns the next command to run when the cluster has settled without reaching the goal.
  static func find(in cluster: Cluster, goal: Goal, suspects: [Fault], isStrict: Bool, action: (Cluster) -> Input?) -> Remedy? {
    let all: [Fault] = cluster.faults
    let harmless: [Fault] = all.withoutArmedCrashes
    var tried: [[Fault]] = []
    var cost: Int = 0
    func attempt(_ faults: [Fault]) -> Remedy? {
      if tried.contains(faults) { return nil }
      tried.append(faults)
      let remedy: Remedy? = run(faults, on: cluster, goal: goal, cost: &cost) { state, done in
        // Never run the same action twice in a row, unless it is a proposal.
        guard let next = action(state) else { return nil }
        if case .propose = next { return state.isSettled || done.isEmpty ? next : nil }
        return done.last == next ? nil : next
      }
      return isStrict && remedy?.outcome.replaced != nil ? nil : remedy
    }
    guard var best = attempt(harmless.filter(suspects.contains)) ?? attempt(harmless) ?? attempt(all) else { return nil }
    cost = 0
    for fault in best.faults.reversed() where cost < shrinkEventCountMax {
      if let smaller = attempt(best.faults.filter { $0 != fault }), smaller.actions.count <= best.actions.count,
        smaller.outcome.replaced == nil || best.outcome.replaced != nil
      {
        best = smaller
      }
    }
    for position in best.pauses.indices {
      var quicker: Remedy = best
      quicker.pauses[position] = 0
      if quicker.replay(on: cluster, goal: goal) == best.outcome { best = quicker }
    }
    return best.faults.isEmpty && best.actions.isEmpty ? nil : best
  }

  /// Returns the remedy that consists of running the actions at once, or nil if they don't decide the goal.
  static func acting(_ actions: [Input], in cluster: Cluster, goal: Goal) -> Remedy? {
    var future = Rehearsal(cluster.applying(actions))
    future.wait(idleTicksMax: cluster.settings.heartbeatTicks + 1, until: goal.isDecided)
    return goal.outcome(from: cluster, to: future.state).map { outcome in
      Remedy(faults: [], actions: actions, pauses: actions.map { _ in 0 }, outcome: outcome)
    }
  }

  /// Applies this remedy to a copy of the cluster and returns the outcome.
  func replay(on cluster: Cluster, goal: Goal) -> GoalOutcome? {
    var future = Rehearsal(cluster)
    perform(on: &future, goal: goal)
    return goal.outcome(from: cluster, to: future.state)
  }

  func perform(on target: inout Rehearsal, goal: Goal) {
    for input in faults.repairs { target.take(input) }
    for (pause, action) in zip(pauses, actions) {
      if pause > 0 { target.wait(ticks: pause) }
      target.take(action)
    }
    target.wait(idleTicksMax: target.state.settings.heartbeatTicks + 1, until: goal.isDecided)
  }

  private static func run(_ faults: [Fault], on start: Cluster, goal: Goal, cost: inout Int, next: (Cluster, [Input]) -> Input?) -> Remedy?
  {
    var future = Rehearsal(start.applying(faults.repairs))
    var actions: [Input] = []
    var pauses: [Int] = []
    defer { cost += future.state.eventCount - start.eventCount }
    while future.wait(idleTicksMax: start.settings.heartbeatTicks + 1, until: goal.isDecided) != .reached {
      guard actions.count < actionCountMax, future.state.isQuorumAlive, let action = next(future.state, actions) else { return nil }
      actions.append(action)
      pauses.append(future.tickCount)
      future = Rehearsal(future.state.applying([action]))
    }
    return goal.outcome(from: start, to: future.state).map { Remedy(faults: faults, actions: actions, pauses: pauses, outcome: $0) }
  }
}
