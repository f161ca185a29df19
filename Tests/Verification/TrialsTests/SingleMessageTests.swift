import Exploration
import Runs
import Simulation
import TestSupport
import Testing
import Trials

@Suite("Exploring by single messages")
struct SingleMessageTests {
  private func explore(
    _ bounds: ExplorationBounds, _ mutants: [Mutant] = [], order: Explorer.Order = .breadthFirst, coreCount: Int = 1,
    statesMax: Int = 20_000
  ) -> ExplorationReport {
    var explorer = Explorer(bounds: bounds, order: order, mutants: mutants, granularity: .singleMessages, coreCount: coreCount)
    explorer.explore(states: .max, statesMax: statesMax)
    return explorer.report
  }

  @Test("With two nodes, two terms and one value, no message order is unsafe, whatever the core count or search order")
  func twoNodesAreSafe() {
    let bounds = ExplorationBounds(
      nodeCount: 2, userIndexMax: 2, indexMax: 3, termMax: 2, valuesPerIndex: 1, crashesMax: 0, compactionsMax: 0)
    let report = explore(bounds)
    #expect(report.isExhausted && report.counterexample == nil)
    #expect(report.statesFastAhead > 0)
    for kind in [StepKind.propose, .decide, .campaign, .deliver] { #expect(report.stepsByKind[kind.rawValue] > 0, "\(kind)") }
    #expect(explore(bounds, coreCount: 3) == report)
    let newestFirst = explore(bounds, order: .depthFirst)
    #expect(newestFirst.isExhausted && newestFirst.states == report.states)
  }

  @Test("With a crash and a compaction at any point, the first states searched have no violation")
  func faults() {
    let bounds = ExplorationBounds(userIndexMax: 2, indexMax: 3, termMax: 2)
    let report = explore(bounds, coreCount: 2, statesMax: Sample.size(1_000, full: 3_000))
    #expect(!report.isExhausted && report.counterexample == nil && report.frontier > 0)
    for kind in [StepKind.restart, .compact] { #expect(report.stepsByKind[kind.rawValue] > 0, "\(kind)") }
  }

  @Test(
    "A disabled rule yields a scenario with the same violation, which is safe with the rule enabled",
    arguments: Sample.take(1, of: [("M12", 3, 2), ("M2", 3, 2), ("M1", 4, 1)]))
  func mutantIsFound(name: String, nodeCount: Int, values: Int) throws {
    let mutant = try #require(Mutant.named(name))
    let bounds = ExplorationBounds(
      nodeCount: nodeCount, userIndexMax: 2, indexMax: 4, termMax: 2, valuesPerIndex: values, crashesMax: 0, compactionsMax: 0)
    let found = try #require(explore(bounds, [mutant]).counterexample)
    #expect(found.schedule.contains { if case .deliver = $0.step { true } else { false } })
    #expect(
      Explorer(bounds: bounds, mutants: [mutant], granularity: .singleMessages, prefix: found.schedule).report.counterexample == found)
    #expect(Explorer(bounds: bounds, granularity: .singleMessages, prefix: found.schedule).report.counterexample == nil)
    let scenario = try #require(found.messageScenario(bounds: bounds, mutants: [mutant], title: name, searchingStates: 20_000))
    let reread = try Scenario.parse(scenario.text, file: name, rules: .current)
    var runner = ScenarioRunner(scenario: reread, file: name)
    guard case .passed = runner.runToEnd() else {
      Issue.record("\(runner.output.joined(separator: "\n"))")
      return
    }
    #expect(!runner.run.cluster.violations.isEmpty)
    var settings = reread.settings
    settings.mutants = []
    var kept = Run(settings: settings)
    for step in reread.steps { _ = try? kept.perform(step.command) }
    #expect(kept.cluster.violations.isEmpty)
  }

  @Test("With M1, two candidates both win the same term, which the coarser macro-step search misses")
  func twoLeaders() throws {
    let mutant = try #require(Mutant.named("M1"))
    let bounds = ExplorationBounds(
      nodeCount: 4, userIndexMax: 1, indexMax: 3, termMax: 2, valuesPerIndex: 1, crashesMax: 0, compactionsMax: 0)
    let found = try #require(explore(bounds, [mutant]).counterexample)
    #expect(found.violation.property == .oneLeader)
    #expect(
      found.schedule.map(\.description) == [
        "S2 campaigns", "S2→S1 MsgVote of term 2", "S1→S2 MsgVoteResp of term 2", "S3 campaigns", "S3→S4 MsgVote of term 2",
        "S4→S3 MsgVoteResp of term 2",
      ])
    var macroSteps = Explorer(bounds: bounds, mutants: [mutant])
    macroSteps.explore(states: .max, statesMax: 20_000)
    #expect(macroSteps.report.isExhausted && macroSteps.report.counterexample == nil)
  }
}
