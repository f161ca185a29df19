import Raft
import RaftSession
import RaftSimulation

/// What notices that a guard is switched off.
///
/// Each instrument answers with what it saw first, in a few words, or with nil when it saw nothing. The same mutant and limits give the same
/// answer on every machine. A mutant may make a node trap, and the program with it: whoever tries many lets each try be a process of its own.
public enum MutantTrial {
  /// The built-in scenarios, one after the other: those that show how things work, whose claims and safety properties must hold, and those that
  /// break a rule, played with this mutant in place of theirs.
  public static func scenarios(_ mutant: Mutant) -> String? {
    for builtIn in BuiltInScenario.all {
      guard var scenario = try? builtIn.scenario() else { continue }
      scenario.settings.mutants = [mutant]
      let isCaught = builtIn.group == .story ? !holds(scenario, builtIn.name) : isViolated(scenario)
      if isCaught { return builtIn.name }
    }
    return nil
  }

  private static func holds(_ scenario: Scenario, _ name: String) -> Bool {
    var runner = ScenarioRunner(scenario: scenario, file: name)
    guard case .passed = runner.runToEnd() else { return false }
    return true
  }

  /// Whether the scenario's commands break a safety property. Lines that are impossible with this mutant are passed over.
  private static func isViolated(_ scenario: Scenario) -> Bool {
    var run = Run(settings: scenario.settings)
    for step in scenario.steps {
      if step.command.claim != nil { continue }
      _ = try? run.perform(step.command)
      if !run.cluster.violations.isEmpty { return true }
    }
    return false
  }

  /// Random schedules: for each seed one with the fast track and one without it.
  public static func soak(_ mutant: Mutant, seedCount: Int, eventCount: Int) -> String? {
    for seed in 1...UInt64(max(seedCount, 1)) {
      for fastPath in [true, false] {
        let outcome = SoakSeed(seed: seed, eventCount: eventCount, fastPath: fastPath, mutants: [mutant])
        guard let failure = outcome.failure else { continue }
        return "\(failure.word), seed \(seed)\(fastPath ? "" : " classic")"
      }
    }
    return nil
  }

  /// Searches of every schedule within bounds: those of the catalogue, or else one with the fewest nodes that it takes, a crash and a
  /// compaction.
  ///
  /// - Parameter statesMax: how many distinct states each search meets at most.
  public static func search(_ mutant: Mutant, statesMax: Int) -> String? {
    let known = MutantSearch.all.filter { $0.mutant == mutant }.map { ($0.bounds, $0.prefix) }
    for (bounds, prefix) in known.isEmpty ? generalBounds(for: mutant).map({ ($0, []) }) : known {
      var explorer = Explorer(bounds: bounds, mutants: [mutant], prefix: prefix)
      while explorer.report.states < statesMax && explorer.explore(states: 20_000, statesMax: statesMax) {}
      guard let found = explorer.report.counterexample else { continue }
      return "\(found.violation.property.rawValue), \(found.schedule.count) steps"
    }
    return nil
  }

  /// Where a mutant is looked for that has no search of its own: with faults, with slow disks, and with changes of the members; always with reads.
  private static func generalBounds(for mutant: Mutant) -> [ExplorationBounds] {
    let faults = ExplorationBounds(nodeCount: mutant.nodeCountMin, userIndexMax: 2, indexMax: 4)
    var slow = ExplorationBounds(userIndexMax: 2, indexMax: 3, termMax: 2, valuesPerIndex: 1, compactionsMax: 0)
    slow.hasSlowDisks = true
    let changes = [(PlannedChange.removeLeader, 2), (.swap, 3), (.joint, 3)].map { change, nodeCount in
      ExplorationBounds(nodeCount: nodeCount, termMax: 2, valuesPerIndex: 1, crashesMax: 0, compactionsMax: 0, change: change)
    }
    return ([faults, slow] + changes).map { bounds in
      var bounds = bounds
      bounds.hasReads = true
      return bounds
    }
  }
}

extension ScheduleFailure {
  /// What failed, in a word.
  fileprivate var word: String {
    switch self {
    case .violation(let violation): violation.checker
    case .stuck: "no rest"
    case .unresolved: "not committed"
    case .overdue: "undecided"
    }
  }
}
