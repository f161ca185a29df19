import Foundation
import RandomSchedules
import Runs
import Simulation
import TestSupport
import Testing
import Trials

/// Reads an override from the environment. `FASTRAFT_SEEDS=1000` runs 1000 seeds instead of 100, and `FASTRAFT_FIRST_SEED=5000` sets the
/// first seed.
@Suite("Random schedules") struct RandomScheduleTests {
  @Test("No schedule of loss, duplication, reordering, cuts, partitions and crashes breaks a safety property or stalls the cluster")
  func schedulesAreSafeAndLive() {
    var coverage = Coverage()
    for seed in Seeds.range(usual: 100, sample: 8) {
      var schedule = RandomSchedule(seed: seed)
      schedule.run(eventCount: 1000)
      coverage.add(schedule.coverage)
      if let failure = schedule.failure {
        let text = schedule.scenarioText(title: "Seed \(seed)")
        Issue.record("seed \(seed), \(schedule.cluster.settings.nodeCount) nodes, event \(schedule.inputs.count): \(failure)\n\(text)")
      }
    }
    guard Sample.isFull else { return }
    // Guard against a vacuous pass. Situations that are too rare to occur in so few seeds are left to `fastraft soak`.
    let rare: Set<Sometimes> = [.snapshotRebased, .recoveryOfFastCommit, .learnerPromoted, .leaseRefusal]
    #expect(coverage.missing().filter { !rare.contains($0) } == [])
    // Exempt `voteBelowCompacted`, which is only defense in depth. Among correct nodes, a candidate's log never ends before a voter's
    // compaction point (rule R12).
    let unmet = GuardOutcome.allCases.filter { coverage[$0] == 0 && $0 != .voteBelowCompacted }
    #expect(unmet == [], "a guard outcome was never reached")
  }

  @Test("The classic track alone passes the same schedules", arguments: Sample.take(2, of: Array(1...10)))
  func classicSchedules(seed: UInt64) {
    var schedule = RandomSchedule(seed: seed, fastPath: false)
    schedule.run(eventCount: 2000)
    #expect(schedule.failure == nil)
    #expect(schedule.coverage[.fastCommit] == 0)
    #expect(schedule.coverage[.classicCommit] > 0)
  }

  @Test("The same seed gives the same inputs and the same state", arguments: [1, 2, 3])
  func deterministic(seed: UInt64) {
    var first = RandomSchedule(seed: seed)
    var second = RandomSchedule(seed: seed)
    first.run(eventCount: 500)
    second.run(eventCount: 500)
    #expect(first.inputs == second.inputs)
    #expect(first.cluster.digest == second.cluster.digest)
    #expect(first.coverage == second.coverage)
  }

  @Test("A schedule saved as a scenario ends in the same state", arguments: [4, 5])
  func savedSchedule(seed: UInt64) throws {
    var schedule = RandomSchedule(seed: seed)
    schedule.run(eventCount: 300)
    let scenario = try Scenario.parse(schedule.scenarioText(title: "Seed \(seed)"), file: "saved", rules: .current)
    var runner = ScenarioRunner(scenario: scenario, file: "saved")
    guard case .passed = runner.runToEnd() else {
      Issue.record("\(String(describing: runner.outcome))")
      return
    }
    #expect(runner.run.stateDigest() == schedule.cluster.digest)
  }

  @Test("Seeds vary every size limit and timeout, including their minimums")
  func drawnSettings() {
    let settings = (1...200).map { RandomSchedule(seed: $0).cluster.settings }
    func values(_ value: (ClusterSettings) -> Int) -> Set<Int> { Set(settings.map(value)) }
    let usual = NodeLimits()
    #expect(values(\.limits.fastWindow).isSuperset(of: [usual.fastWindow, 1, 1 << 16]))
    #expect(values(\.limits.fastProposalsMax).isSuperset(of: [usual.fastProposalsMax, 1]))
    #expect(values(\.limits.fastVoteRepeatsMax).isSuperset(of: [usual.fastVoteRepeatsMax, 1]))
    #expect(values(\.limits.fastDecisionTicks).isSuperset(of: [usual.fastDecisionTicks, 1]))
    #expect(values(\.limits.fastRetransmitTicks).isSuperset(of: [usual.fastRetransmitTicks, 1]))
    #expect(values(\.limits.fastBackOffTicksMax).isSuperset(of: [usual.fastBackOffTicksMax, 1]))
    #expect(values(\.limits.inflightMessagesMax).isSuperset(of: [usual.inflightMessagesMax, 1]))
    #expect(values(\.limits.inflightBytesMax).isSuperset(of: [0, 1]))
    #expect(values(\.limits.uncommittedBytesMax).isSuperset(of: [0, 1]))
    #expect(values { Int($0.messageBytesMax) }.isSuperset(of: [0, 1 << 20]))
    #expect(values(\.learnerCount) == [0, 1])
    // Any randomly chosen settings must round-trip through a scenario file.
    for drawn in settings {
      let text = RandomSchedule(seed: drawn.seed).scenarioText(title: "Seed \(drawn.seed)")
      #expect((try? Scenario.parse(text, file: "f", rules: .current))?.settings == drawn)
    }
  }

  @Test("An index that stays undecided for too long is reported, even if the cluster settles later (rule L3)")
  func overdueIndex() throws {
    var settings = ClusterSettings(nodeCount: 5, seed: 1)
    settings.limits.fastDecisionTicks = 6
    var run = Run(settings: settings)
    for line in ["campaign 1", "settle", "cut 2-3 2-4 2-5", "propose 2 x", "deliver S2>S1 MsgFastProp", "deliver S2>S1 MsgFastVote"] {
      try run.perform(line: line)
    }
    var (own, shorter) = (SlotDeadlineChecker(ticksMax: 6), SlotDeadlineChecker(ticksMax: 2))
    var complaints: [ScheduleFailure?] = []
    for _ in 1...8 {
      let record = run.apply(.tick(nil))
      #expect(own.observe(record, in: run.cluster) == nil)
      complaints.append(shorter.observe(record, in: run.cluster))
    }
    #expect(complaints[..<3] == [nil, nil, nil] && complaints[3] == .overdue(node: 1, index: 2, ticks: 4))
    #expect(complaints[6...] == [nil, nil], "it is decided then")
  }
}
