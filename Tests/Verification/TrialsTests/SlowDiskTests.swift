import Exploration
import Runs
import Simulation
import TestSupport
import Testing
import Trials

/// R18: a vote request is only sent once the candidate's term, vote and log are durable. Otherwise a candidate that crashes before its
/// write completes can campaign in the same term again.
@Suite("Pending writes and crashes")
struct SlowDiskTests {
  /// The mutant that disables R18.
  private static var withoutRule: [Mutant] { Mutant.all(named: ["M26"]) }

  private func bounds(classic: Bool, values: Int = 1, terms: Int = 2, crashes: Int = 1) -> ExplorationBounds {
    var bounds = ExplorationBounds(
      userIndexMax: classic ? 3 : 2, indexMax: 4, termMax: terms, valuesPerIndex: values, crashesMax: crashes, compactionsMax: 0)
    bounds.isClassic = classic
    bounds.hasSlowDisks = true
    return bounds
  }

  private func explore(
    _ bounds: ExplorationBounds, _ mutants: [Mutant],
    _ properties: Set<ExplorationViolation.Property> = Set(ExplorationViolation.Property.allCases), jobs: Int = 1,
    granularity: Granularity = .macroSteps, statesMax: Int = 60_000
  ) -> ExplorationReport {
    var explorer = Explorer(bounds: bounds, mutants: mutants, properties: properties, granularity: granularity, coreCount: jobs)
    explorer.explore(states: .max, statesMax: statesMax)
    return explorer.report
  }

  @Test(
    "A vote granted before a crash elects a candidate that has since lost a committed value", arguments: Sample.take(1, of: [true, false]))
  func firstForm(classic: Bool) throws {
    let found = try #require(explore(bounds(classic: classic), Self.withoutRule).counterexample)
    #expect(found.violation.property == .leaderCompleteness)
    #expect(
      found.schedule.map(\.description) == [
        "S1+2x", "AE1>1≤2→S2", "S2 campaigns", "crash S2", "S2 campaigns in term 2 again", "AE1>1≤2→S3", "S1→S2′", "win S2{S2 S1}",
      ])
    try replay(found, bounds(classic: classic), "leader-completeness")
  }

  @Test(
    "In a cluster of three, a leader whose own vote was never durable leads the same term again with a different log",
    .fullRunOnly)
  func secondForm() throws {
    let twice = try #require(explore(bounds(classic: true), Self.withoutRule, [.oneLeader]).counterexample)
    #expect(twice.violation.description.contains("S2 leads term 2 twice, with ‘3x’ at index 3 before a restart and nothing after it"))
    #expect(twice.schedule.count == 8)
    let bounds = bounds(classic: true, values: 2)
    let matching = try #require(explore(bounds, Self.withoutRule, [.logMatching]).counterexample)
    #expect(matching.schedule.count == 10)
    try replay(matching, bounds, "log-matching")
  }

  @Test("On the fast track a leader's own vote is durable, so no term is led twice (rule R10)")
  func noSecondForm() {
    var bounds = bounds(classic: false)
    bounds.userIndexMax = 1
    let report = explore(bounds, Self.withoutRule, [.oneLeader], statesMax: .max)
    #expect(report.isExhausted && report.counterexample == nil)
  }

  /// Checks that the counterexample, saved as a scenario, causes the same violation in the simulation.
  private func replay(_ found: ExplorationReport.Counterexample, _ bounds: ExplorationBounds, _ checker: String) throws {
    let scenario = try #require(found.scenario(bounds: bounds, mutants: Self.withoutRule, title: "Two lives"))
    let text = scenario.text
    for part in ["slow-disks", "\npersist ", "\ncrash 2", "\nrestart 2"] { #expect(text.contains(part), "\(part)") }
    let reread = try Scenario.parse(text, file: "two-lives", rules: .current)
    var runner = ScenarioRunner(scenario: reread, file: "two-lives")
    guard case .passed = runner.runToEnd() else {
      Issue.record("\(runner.output.joined(separator: "\n"))")
      return
    }
    #expect(runner.run.cluster.violations.contains { $0.checker == checker })
  }

  @Test("With R18 enabled, the search finds no violation", .fullRunOnly, arguments: [true, false])
  func safe(classic: Bool) {
    var bounds = bounds(classic: classic)
    bounds.userIndexMax = 2
    bounds.indexMax = 3
    // Only part of the fast-track state space is searched here. The documentation reports the full search.
    let report = explore(bounds, [], statesMax: classic ? .max : 8_000)
    #expect(report.counterexample == nil)
    #expect(report.isExhausted == classic)
    for kind in [StepKind.persist, .restart, .answer, .win, .replicate] { #expect(report.stepsByKind[kind.rawValue] > 0, "\(kind)") }
  }

  @Test("Delaying writes at nodes that never crash finds no shorter or different counterexample", .fullRunOnly)
  func quickDisks() throws {
    var every = bounds(classic: true)
    every.indexMax = 3
    every.userIndexMax = 2
    every.delaysEveryWrite = true
    let found = try #require(explore(every, Self.withoutRule, [.leaderCompleteness]).counterexample)
    #expect(found.schedule.count { $0.step.kind != .persist } >= 8)
    let safe = explore(every, [], statesMax: 6_000)
    #expect(safe.counterexample == nil)
  }

  @Test("The result is the same on two cores")
  func twoCores() {
    let bounds = bounds(classic: true, crashes: 2)
    let statesMax = Sample.size(1_000, full: 8_000)
    #expect(explore(bounds, [], [.noHalt], jobs: 2, statesMax: statesMax) == explore(bounds, [], [.noHalt], statesMax: statesMax))
  }

  @Test("A single-message search also finds the violation", .fullRunOnly)
  func singleMessages() throws {
    var bounds = bounds(classic: true)
    bounds.userIndexMax = 2
    bounds.indexMax = 3
    let found = try #require(
      explore(bounds, Self.withoutRule, [.leaderCompleteness], granularity: .singleMessages, statesMax: 2_000_000).counterexample)
    #expect(found.schedule.contains { $0.description == "crash S2" })
  }
}
