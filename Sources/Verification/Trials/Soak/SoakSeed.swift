import Exploration
import Raft
import RandomSchedules
import Runs
import Simulation

/// The random schedule for one seed of a soak test, and its result.
package struct SoakSeed: Sendable {
  /// The seed that determines the schedule.
  package let seed: UInt64
  /// The number of events, including those that heal the faults at the end.
  package let eventCount: Int
  /// Counts of the notable events in the run.
  package let coverage: Coverage
  /// The number of indexes that a proposer committed before the leader did (rule E6).
  package var directCommitCount: Int { schedule.cluster.commits.records.count { $0.isDirect } }
  /// The number of moved entries that were committed (rule E10).
  package var movedCount: Int { schedule.cluster.commits.records.count { $0.entry.content.isMoved } }
  /// The failure, or nil if the run passed.
  package let failure: ScheduleFailure?

  /// The schedule that was run.
  package let schedule: RandomSchedule
  /// The comparison with classic Raft. Nil unless the schedule passed, the cluster has more than one node, and both `appendsEagerly` and
  /// `avoidsStalls` are enabled.
  package let differential: DifferentialTrial?
  /// Whether the seed also stalled slow links. It does so only if everything else has passed.
  package let hasStallTrial: Bool
  private let ignoredCheckers: [String]

  /// The cluster sizes that consecutive seeds cycle through.
  package static let nodeCounts = [3, 4, 5, 7]
  /// One seed in this many has a ``StallTrial``. It shares no factor with the cycles of sizes and of mixed settings.
  private static let stallTrialPeriod: UInt64 = 9

  /// Runs the schedule for a seed. Violations found by `ignoredCheckers` do not stop the run.
  ///
  /// In half of the seeds, the nodes differ in the optional settings, unless `mayMixSettings` is false.
  package init(
    seed: UInt64, eventCount: Int, nodeCount: Int? = nil, fastPath: Bool = true, options: OptionalSettings = [],
    isRecommended: Bool = false, mutants: [Mutant] = [], ignoredCheckers: [String] = [], mayMixSettings: Bool = true
  ) {
    self.seed = seed
    self.ignoredCheckers = ignoredCheckers
    let count = nodeCount ?? Self.nodeCounts[Int(seed % UInt64(Self.nodeCounts.count))]
    var schedule = RandomSchedule(
      seed: seed, nodeCount: count, fastPath: fastPath, options: options, isRecommended: isRecommended, mutants: mutants,
      ignoredCheckers: ignoredCheckers, allowsLastingFaults: true, allowsHabits: true)
    // Alternate between whole cycles of sizes, so that every size gets both kinds of run.
    let isMixedCycle: Bool = !(seed / UInt64(Self.nodeCounts.count)).isMultiple(of: 2)
    let hasOptions: Bool = schedule.cluster.settings.options != []
    schedule.run(eventCount: eventCount, mixesSettings: mayMixSettings && isMixedCycle && hasOptions)
    self.schedule = schedule
    self.eventCount = schedule.inputs.count
    coverage = schedule.coverage
    let enabled: OptionalSettings = schedule.cluster.settings.options.filter { $0.needsFastTrack }
    let compares: Bool = schedule.failure == nil && enabled[.eager] && enabled[.avoidStalls] && count > 1
    differential = compares ? DifferentialTrial(seed: seed, nodeCount: count, options: enabled, mutants: mutants) : nil
    let earlierFailure: ScheduleFailure? = schedule.failure ?? differential?.failure
    hasStallTrial = earlierFailure == nil && count > 1 && seed.isMultiple(of: Self.stallTrialPeriod)
    failure = hasStallTrial ? StallTrial(like: schedule.cluster.settings).run() : earlierFailure
  }

  /// Returns the schedule as a scenario file. A schedule that violates a safety property is shrunk first, which takes hundreds of replays.
  package func scenarioText() -> String {
    let title: String = "Seed \(seed): \(failure?.description ?? "nothing went wrong")"
    if hasStallTrial && failure != nil {
      return "# \(title)\n# No command limits the capacity of a link, so only the seed repeats this run.\n"
    }
    if let differential, differential.failure != nil { return differential.scenarioText(title: title) }
    let text = schedule.scenarioText(title: title)
    guard case .violation(let violation) = failure, let scenario = try? Scenario.parse(text, file: "seed", rules: .current) else {
      return text
    }
    let hasOthers: Bool = !ignoredCheckers.isEmpty || !schedule.cluster.diskFaults.isEmpty
    return ScenarioShrinker(scenario: scenario, checker: violation.checker, toleratesOtherViolations: hasOthers).shrunk().text
  }
}
