import Raft

/// A search granularity in which each step is one choice together with all of its consequences (``MacroStep``). Votes and acknowledgements
/// reach the leader immediately.
enum MacroSteps: StepGranularity {
  static let granularity = Granularity.macroSteps

  static func listActions(
    of node: NodeID, _ summary: NodeSummary, _ state: SystemState, _ model: ClusterModel<MacroSteps>, into steps: inout [ScheduleStep]
  ) {
    model.addLeadership(node, summary, state, &steps)
    model.addReplications(Int(node) - 1, summary, state, &steps)
  }

  static func execute(_ step: MacroStep, _ state: inout SystemState, _ model: inout ClusterModel<MacroSteps>) {
    switch step {
    case .campaign(let node): model.campaign(node, &state)
    case .campaignAgain(let node, let term): model.campaignAgain(node, term, &state)
    case .answer(let voter, let candidate, let ago): model.answer(voter, candidate, ago, &state)
    case .win(let node, let voters, let ago): model.win(node, voters, ago, &state)
    case .replicate(let term, let behind, let through, let node): model.replicate(term, behind, through, node, &state)
    case .snapshot(let from, let node): model.sendSnapshot(from, node, &state)
    case .read(let leader): model.read(at: leader, state)
    case .change(let leader): model.apply(.change, to: leader, &state)
    case .propose, .proposeAndCrash, .append, .decide, .restart, .persist, .apply, .compact, .deliver: break
    }
  }

  static func send(_ message: MessageID, _ state: inout SystemState, _ model: inout ClusterModel<MacroSteps>) {
    model.route(message, &state)
  }

  static func normalize(_ state: inout SystemState, _ model: ClusterModel<MacroSteps>) { model.normalize(&state) }

  /// Returns 0, which disables partial-order reduction. The reduction would gain little: nearly every macro step affects the leader, so few
  /// steps commute.
  static func asleep(in next: SystemState, after step: MacroStep, from state: SystemState, _ model: ClusterModel<MacroSteps>) -> UInt64 {
    0
  }

  static func fingerprint(of state: SystemState, _ model: ClusterModel<MacroSteps>) -> Fingerprint { model.symmetricFingerprint(of: state) }
}
