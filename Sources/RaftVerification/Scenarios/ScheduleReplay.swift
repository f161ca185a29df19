import Raft
import RaftSimulation

/// A schedule that breaks a property, carried out again in the search, with what its steps do not say themselves.
struct ScheduleReplay {
  /// What a step brings about beside what it says.
  struct Detail {
    /// The request that a voter answers, or the grants that make a candidate win.
    var messages: [Message] = []
    /// What the node's disk holds afterwards, where the step is one of its disk.
    var disk: NodeState?
    /// What a node that receives entries has become.
    var receiver: (summary: NodeSummary, lastTerm: Term?)?
  }

  /// The property that it breaks.
  let property: ExplorationViolation.Property
  /// The node whose application lags.
  private(set) var slowApplication: NodeID?
  /// For each step.
  private(set) var details: [Detail] = []

  /// Carries out a schedule from each state in which the search may start.
  ///
  /// - Returns: nil when the property holds from each of them.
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

extension ClusterModel where Grain == MacroSteps {
  /// The messages that a step of an election has arrive.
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
