import Raft
import Simulation

/// Replays a counterexample in the search model to recover what its steps do not record, such as the exact messages delivered.
struct ScheduleReplay {
  /// The details of one step. The schedule does not record them, so the replay reconstructs them.
  struct Detail {
    /// The vote request that a voter answers, or the granted votes that elect a candidate.
    var messages: [Message] = []
    /// The node's state after a `persist` step.
    var disk: NodeState?
    /// The receiver's state after a `replicate` step.
    var receiver: (summary: NodeSummary, lastTerm: Term?)?
  }

  /// The violated property.
  let property: ExplorationViolation.Property
  /// The node that is slow to apply committed entries, if any.
  private(set) var slowApplication: NodeID?
  /// The recovered details of each step, in schedule order.
  private(set) var details: [Detail] = []

  /// Replays a schedule from each initial state in turn, and stops at the first replay that violates `property`.
  ///
  /// - Returns: Nil if no replay violates `property`.
  init?(_ schedule: [ScheduleStep], breaking property: ExplorationViolation.Property, bounds: ExplorationBounds, mutants: [Mutant]) {
    self.property = property
    var model = ClusterModel<MacroSteps>(bounds: bounds, mutants: mutants, properties: [property], triesBothTies: false)
    for start in SystemState.starts(&model) {
      details = []
      slowApplication = (0..<bounds.nodeCount).first { model.table.states[Int(start.nodes[$0])].isApplicationSlow }.map {
        NodeID($0 + 1)
      }
      if breaks(schedule, from: start, &model) { return }
    }
    return nil
  }

  private mutating func breaks(_ schedule: [ScheduleStep], from start: SystemState, _ model: inout ClusterModel<MacroSteps>) -> Bool {
    var state = start
    for step in schedule {
      var detail = Detail(messages: model.messages(of: step.step, state))
      state = model.next(after: step, from: state) ?? state
      if case .persist(let node) = step.step { detail.disk = model.table.states[Int(state.nodes[Int(node) - 1])] }
      if case .replicate(_, _, _, let node) = step.step {
        let summary = model.summary(state, Int(node) - 1)
        detail.receiver = (summary, model.table.log(summary.log).term(at: summary.lastIndex))
      }
      details.append(detail)
      if model.violation != nil { return true }
    }
    return false
  }
}

extension ClusterModel where Steps == MacroSteps {
  /// Returns the messages that an election step delivers.
  fileprivate func messages(of step: MacroStep, _ state: SystemState) -> [Message] {
    switch step {
    case .answer(_, let candidate, let ago):
      let requests = requests(of: candidate, state)
      return requests.indices.contains(ago) ? [requests[ago]] : []
    case .win(let node, let voters, let ago):
      return grants(voters, ago: ago, inTerm: summary(state, Int(node) - 1).term, state).map { table.message($0) }
    default: return []
    }
  }
}
