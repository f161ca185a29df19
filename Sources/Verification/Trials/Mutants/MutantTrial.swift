import Exploration
import Raft
import RandomSchedules
import Runs
import Simulation
import StateSearch

/// Runs each verification method against a mutant to see whether it detects the disabled rule.
///
/// Each method returns a short description of the first failure, or nil if there was none. Results are deterministic for a given mutant and
/// limits. A mutant can make a node trap, so run each trial in its own process when testing many.
package enum MutantTrial {
  /// Runs the built-in scenarios with `mutant` enabled. An ordinary scenario catches the mutant if an expectation or a safety property
  /// fails. Some scenarios are written to demonstrate a particular mutant. In those, `mutant` replaces the scenario's mutant, so the
  /// expectations are ignored and only a safety violation counts.
  package static func scenarios(_ mutant: Mutant) -> String? {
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

  /// Whether the scenario's commands violate a safety property. Commands that are impossible with this mutant are skipped.
  private static func isViolated(_ scenario: Scenario) -> Bool {
    var run = Run(settings: scenario.settings)
    for step in scenario.steps {
      if step.command.expectation != nil { continue }
      _ = try? run.perform(step.command)
      if !run.cluster.violations.isEmpty { return true }
    }
    return false
  }

  /// Runs two random schedules per seed, one with the fast track and one without.
  package static func soak(_ mutant: Mutant, seedCount: Int, eventCount: Int) -> String? {
    for seed in 1...UInt64(max(seedCount, 1)) {
      for fastPath in [true, false] {
        let outcome = SoakSeed(seed: seed, eventCount: eventCount, fastPath: fastPath, mutants: [mutant])
        guard let failure = outcome.failure else { continue }
        return "\(failure.word), seed \(seed)\(fastPath ? "" : " classic")"
      }
    }
    return nil
  }

  /// Runs the bounded searches that are predefined for the mutant. If there are none, runs general-purpose searches, starting with the
  /// smallest cluster that can expose the mutant, with one crash and one compaction.
  ///
  /// - Parameter statesMax: The maximum number of distinct states per search.
  package static func search(_ mutant: Mutant, statesMax: Int) -> String? {
    let known = MutantSearch.all.filter { $0.mutant == mutant }.map { ($0.bounds, $0.prefix) }
    for (bounds, prefix) in known.isEmpty ? generalBounds(for: mutant).map({ ($0, []) }) : known {
      var explorer = Explorer(bounds: bounds, mutants: [mutant], prefix: prefix)
      while explorer.report.states < statesMax && explorer.explore(states: 20_000, statesMax: statesMax) {}
      guard let found = explorer.report.counterexample else { continue }
      return "\(found.violation.property.rawValue), \(found.schedule.count) steps"
    }
    return nil
  }

  /// The search bounds to try for a mutant that has no predefined search. Together they cover faults, slow disks and membership changes.
  /// Client reads are enabled in all of them.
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
  /// A short label for the failure.
  fileprivate var word: String {
    switch self {
    case .violation(let violation): violation.checker
    case .stuck: "never settles"
    case .droppedAsRepeat: "dropped as a repeat"
    case .lostStateUnnoticed: "runs on a lost disk"
    case .snapshotRepeated: "snapshot resent"
    case .uncommittedOverLimit: "log outgrows its limit"
    case .unresolved: "not committed"
    case .overdue: "undecided"
    case .wrongOutcome: "wrong outcome"
    case .falseMatch: "false match"
    case .volatileCommit: "volatile commit"
    case .stalled: "stalled"
    case .flooded: "no-ops"
    case .revived: "revived"
    case .repeated: "committed twice"
    case .multiplied: "resent"
    case .congested: "never recovers"
    }
  }
}
