import Raft
import Runs
import Simulation

/// Replays a schedule in the simulation so that it can be saved as a scenario. The schedule comes from a single-message search, which
/// delivers messages one at a time. Each step becomes one event, or a series of leader ticks.
///
/// As in ``ScenarioWriter``, learners propose the competing values, and entries are sent one per message.
struct MessageScenarioWriter {
  private(set) var run: Run

  private let nodeCount: Int
  private let schedule: [ScheduleStep]

  init(schedule: [ScheduleStep], bounds: ExplorationBounds, mutants: [Mutant]) {
    self.schedule = schedule
    nodeCount = bounds.nodeCount
    run = Run(settings: ClusterSettings(schedule: schedule, bounds: bounds, mutants: mutants))
  }

  /// Replays the schedule.
  ///
  /// - Returns: False if the simulation cannot reproduce the violation.
  mutating func write() -> Bool {
    guard perform(.campaign(.id(NodeID(1)))), perform(.settle()) else { return false }
    for value in 0..<ClusterSettings.valueCount(of: schedule) { propose(value) }
    for (position, step) in schedule.enumerated() {
      if !execute(step.step, isNeededAgain: schedule[(position + 1)...].contains { Self.needs($0.step, same: step.step) }) { return false }
      if run.settings.options[.direct] { informClients() }
      if !run.cluster.violations.isEmpty { return true }
    }
    return false
  }

  /// Delivers the appends and copies from which the proposing learners commit directly.
  private mutating func informClients() {
    for item in run.cluster.network.messages where item.message.to > NodeID(nodeCount) && run.cluster.violations.isEmpty {
      if item.message.isCopy || item.message.kind == .append { run.apply(.deliver(item.number)) }
    }
  }

  private mutating func perform(_ command: Command) -> Bool { (try? run.perform(command)) != nil }

  /// Makes a learner propose `value` at every index up to the last one needed. A proposer cannot skip indexes: it always targets the index
  /// after its previous proposal.
  private mutating func propose(_ value: Int) {
    let last = schedule.compactMap { $0.step.value == value ? $0.step.index : nil }.max() ?? 1
    for index in 2...max(2, last) {
      run.apply(.propose(node: NodeID(nodeCount + 1 + value), value: "\(index)\(MacroStep.name(ofValue: value))"))
    }
  }

  /// Whether two steps deliver the same message.
  private static func needs(_ later: MacroStep, same step: MacroStep) -> Bool {
    if case .deliver = step { return later == step }
    return later.node != nil && later.node == step.node && later.index == step.index && later.value == step.value
  }

  private mutating func execute(_ step: MacroStep, isNeededAgain: Bool) -> Bool {
    switch step {
    case .propose(let id, let index, let value): return deliver(proposal(to: id, index, value), isNeededAgain)
    case .proposeAndCrash(let id, let index, let value):
      run.apply(.crash(id, .beforeWrite))
      guard deliver(proposal(to: id, index, value), isNeededAgain) else { return false }
      if run.cluster.node(id)?.isAlive == true { run.apply(.crash(id, .now)) }
      run.apply(.restart(id))
      return true
    case .deliver(let delivery): return deliver(delivery.message.flatMap(counterpart), isNeededAgain)
    case .decide(let id): return tick(id)
    case .campaign(let id): return perform(.campaign(.id(id)))
    case .restart(let id):
      run.apply(.crash(id, .now))
      run.apply(.restart(id))
      return true
    case .compact(let id): return perform(.compact(.id(id), nil))
    default: return false
    }
  }

  private mutating func deliver(_ message: InFlightMessage?, _ isNeededAgain: Bool) -> Bool {
    guard let message else { return false }
    if isNeededAgain { run.apply(.duplicate(message.number)) }
    run.apply(.deliver(message.number))
    return true
  }

  private func proposal(to id: NodeID, _ index: Int, _ value: Int) -> InFlightMessage? {
    run.cluster.network.messages.first {
      $0.message.kind == .fastProposal && $0.message.to == id && $0.message.from == NodeID(nodeCount + 1 + value)
        && $0.message.entries.first?.index == LogIndex(index)
    }
  }

  /// Finds the simulated message that matches one from the search, ignoring content IDs and membership.
  private func counterpart(_ message: Message) -> InFlightMessage? {
    run.cluster.network.messages.first {
      let other = $0.message
      return other.kind == message.kind && other.from == message.from && other.to == message.to && other.term == message.term
        && other.index == message.index && other.logTerm == message.logTerm && other.reject == message.reject
        && other.commit == message.commit && other.fastCommit == message.fastCommit
        && other.entries.map { $0.index } == message.entries.map { $0.index } && other.snapshot?.index == message.snapshot?.index
    }
  }

  /// Ticks the leader until it chooses a value for an undecided log index or its decision timeout has expired.
  private mutating func tick(_ id: NodeID) -> Bool {
    guard let leader = run.cluster.node(id)?.raft?.replica else { return false }
    let last = leader.log.lastIndex
    for _ in 0...leader.config.rules.fastDecisionTicks where run.cluster.node(id)?.raft?.replica.log.lastIndex == last {
      run.apply(.tick(id))
    }
    return true
  }
}

extension ExplorationReport.Counterexample {
  /// Converts a counterexample from a single-message search to a minimized scenario that violates a safety property in the simulation.
  /// Returns nil if the simulation cannot reproduce the schedule.
  ///
  /// If the schedule breaks a tie differently from the Raft core, this method searches for a counterexample that uses the core's
  /// tie-break, and converts that one instead. The search visits at most `statesMax` states.
  package func messageScenario(bounds: ExplorationBounds, mutants: [Mutant], title: String, searchingStates statesMax: Int) -> Scenario? {
    if schedule.allSatisfy({ $0.ties.isEmpty }) { return written(bounds, mutants, title) }
    var explorer = Explorer(bounds: bounds, mutants: mutants, triesBothTies: false, granularity: .singleMessages)
    explorer.explore(states: .max, statesMax: statesMax)
    return explorer.report.counterexample?.written(bounds, mutants, title)
  }

  private func written(_ bounds: ExplorationBounds, _ mutants: [Mutant], _ title: String) -> Scenario? {
    var writer = MessageScenarioWriter(schedule: schedule, bounds: bounds, mutants: mutants)
    guard writer.write(), let violation = writer.run.cluster.violations.first else { return nil }
    guard let whole = try? Scenario.parse(writer.run.journalText(title: title), file: "schedule", rules: .current) else { return nil }
    return ScenarioShrinker(scenario: whole, checker: violation.checker).shrunk()
  }
}
