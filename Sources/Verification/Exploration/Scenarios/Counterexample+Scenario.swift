import Raft
import Runs
import Simulation
import StateSearch

extension ExplorationReport.Counterexample {
  /// Converts the counterexample to a scenario. If the counterexample breaks a tie differently than the Raft core does, this method
  /// searches up to `statesMax` states for another counterexample and converts that one instead.
  ///
  /// - Parameter prefix: The steps that were run before the search. The scenario starts with them.
  package func scenario(
    bounds: ExplorationBounds, mutants: [Mutant], title: String, searchingStates statesMax: Int, behind prefix: [ScheduleStep] = []
  ) -> Scenario? {
    if let own = scenario(bounds: bounds, mutants: mutants, title: title) { return own }
    var explorer = Explorer(
      bounds: bounds, mutants: mutants, properties: [violation.property], triesBothTies: false, prefix: prefix)
    explorer.explore(states: statesMax)
    return explorer.report.counterexample?.scenario(bounds: bounds, mutants: mutants, title: title)
      ?? nearbyScenario(bounds: bounds, mutants: mutants, title: title)
  }

  /// Returns a scenario for a counterexample that the simulation cannot reproduce exactly. Replays as much of the schedule as possible, and
  /// then runs an ``OnwardSearch`` from that state to find a violation.
  private func nearbyScenario(bounds: ExplorationBounds, mutants: [Mutant], title: String) -> Scenario? {
    guard let replay = ScheduleReplay(schedule, breaking: violation.property, bounds: bounds, mutants: mutants) else { return nil }
    var near = OnwardBounds()
    near.stepsMax = 16
    near.crashesMax = 0
    near.readsMax = violation.property == .linearizable ? 1 : 0
    for count in schedule.indices.suffix(3).reversed() {
      var writer = ScenarioWriter(replay: replay, schedule: Array(schedule[...count]), bounds: bounds, mutants: mutants)
      _ = writer.write()
      var run = writer.run
      if let id = replay.slowApplication { run.apply(.holdApplication(id, false)) }
      var search = OnwardSearch(from: run, bounds: near)
      while run.cluster.violations.isEmpty, search.search(transitions: 1_000, statesMax: 50_000) {}
      for input in search.report.counterexample?.inputs ?? [] { run.apply(input) }
      guard let broken = run.cluster.violations.first,
        let whole = try? Scenario.parse(run.journalText(title: title), file: "schedule", rules: .current)
      else { continue }
      return ScenarioShrinker(scenario: whole, checker: broken.checker).shrunk()
    }
    return nil
  }

  /// Converts the counterexample to a minimized scenario that violates a safety property in the simulation. Returns nil if the simulation
  /// cannot reproduce the schedule.
  package func scenario(bounds: ExplorationBounds, mutants: [Mutant], title: String) -> Scenario? {
    for (stopsAppendsEarly, relabelled) in [false, true].flatMap({ stopsAppendsEarly in
      relabelledSchedules(bounds).map { (stopsAppendsEarly, $0) }
    }) {
      guard let replay = ScheduleReplay(relabelled, breaking: violation.property, bounds: bounds, mutants: mutants) else { continue }
      var writer = ScenarioWriter(replay: replay, schedule: relabelled, bounds: bounds, mutants: mutants)
      writer.stopsAppendsEarly = stopsAppendsEarly
      guard writer.write(), writer.isDone, let broken = writer.run.cluster.violations.first else { continue }
      let opening = ScenarioWriter.opening
      let text = writer.run.journalText(title: title, opening: opening, eventCount: writer.openingEventCount)
      guard let whole = try? Scenario.parse(text, file: "schedule", rules: .current) else { continue }
      let checker = bounds.hasSlowDisks ? violation.property.rawValue : broken.checker
      return ScenarioShrinker(
        scenario: whole, checker: checker, keeping: opening.count, toleratesOtherViolations: bounds.hasSlowDisks
      ).shrunk()
    }
    return nil
  }

  /// Returns every variant of the schedule obtained by swapping the values x and y at some indexes. In the simulation, the lowest content
  /// ID always wins a tie, so only some variants reproduce the violation.
  private func relabelledSchedules(_ bounds: ExplorationBounds) -> [[ScheduleStep]] {
    let indexes = Set(schedule.compactMap { $0.step.index }).sorted()
    return (0..<(1 << indexes.count)).map { bits in
      let swapped = Set(indexes.indices.filter { bits >> $0 & 1 == 1 }.map { indexes[$0] })
      return schedule.map { ScheduleStep($0.step.swappingValues(at: swapped)) }
    }
  }
}

extension MacroStep {
  /// Returns the step with the first two values swapped at the given indexes.
  func swappingValues(at indexes: Set<Int>) -> MacroStep {
    guard let index, let value, value < 2, indexes.contains(index) else { return self }
    switch self {
    case .propose(let node, let index, let value): return .propose(node, index: index, value: 1 - value)
    case .proposeAndCrash(let node, let index, let value): return .proposeAndCrash(node, index: index, value: 1 - value)
    case .append(let node, let index, let value): return .append(node, index: index, value: 1 - value)
    default: return self
    }
  }
}
