import Exploration
import Runs
import Simulation
import StateSearch
import TestSupport
import Testing
import Trials

@Suite("Searches with other members, reads, clocks and three values") struct WiderBoundsTests {
  private func bounds(nodes: Int = 3, indexes: Int = 2, log: Int = 4, values: Int = 1, change: PlannedChange? = nil) -> ExplorationBounds {
    ExplorationBounds(
      nodeCount: nodes, userIndexMax: indexes, indexMax: log, termMax: 2, valuesPerIndex: values, crashesMax: 0, compactionsMax: 0,
      change: change)
  }

  private func explore(
    _ bounds: ExplorationBounds, _ mutants: [Mutant] = [], granularity: Granularity = .macroSteps, behind steps: String = ""
  ) throws
    -> ExplorationReport
  {
    var explorer = Explorer(bounds: bounds, mutants: mutants, granularity: granularity, prefix: try #require(ScheduleStep.schedule(steps)))
    explorer.explore(states: 50_000)
    return explorer.report
  }

  /// Finds a counterexample for a mutant, replays it in the simulation, and returns the checker that fails.
  private func broken(by name: String, within bounds: ExplorationBounds, behind steps: String = "") throws -> String? {
    let mutants = [try #require(Mutant.named(name))]
    let found = try #require(explore(bounds, mutants, behind: steps).counterexample)
    var runner = ScenarioRunner(scenario: try #require(found.scenario(bounds: bounds, mutants: mutants, title: name)), file: name)
    _ = runner.runToEnd()
    return runner.run.cluster.violations.first?.checker
  }

  @Test("Each membership change is safe with concurrent elections", arguments: Sample.take(1, of: PlannedChange.allCases))
  func changes(change: PlannedChange) throws {
    let report = try explore(bounds(change: change))
    #expect(report.isExhausted && report.counterexample == nil)
    #expect([StepKind.change, .win].allSatisfy { report.stepsByKind[$0.rawValue] > 0 })
  }

  @Test("A majority of the union of both halves is caught as unsafe in a joint configuration") func union() throws {
    var bounds = bounds(nodes: 5, indexes: 3, change: .joint)
    bounds.isClassic = true
    #expect(try broken(by: "commitByUnion", within: bounds, behind: "S1 changes the members\nAE1>1≤2→S2\nS1+3x") != nil)
  }

  @Test(
    "A stale read is found from the start", .fullRunOnly,
    arguments: ["M23", "readsUnconfirmed", "readsBeforeFirstCommit", "readsAtClassicCommit"])
  func staleReads(name: String) throws {
    var bounds = bounds(indexes: 3)
    bounds.hasReads = true
    #expect(try broken(by: name, within: bounds) == "linearizable")
  }

  @Test("With all rules no read is stale, and reads add no states") func reads() throws {
    var bounds = bounds(change: .removeLeader)
    let without = try explore(bounds)
    bounds.hasReads = true
    let with = try explore(bounds)
    #expect(with.isExhausted && with.states == without.states && with.transitions > without.transitions)
  }

  @Test("Each of three values can win a tie", arguments: [("", "2x"), (" (ties: middle at 2)", "2y"), (" (ties: highest at 2)", "2z")])
  func ties(ending: String, winner: String) throws {
    let steps = try #require(ScheduleStep.schedule("P(S2,2x)\nP(S3,2y)\nP(S4,2z)" + ending))
    #expect(Explorer(bounds: bounds(nodes: 5, values: 3), prefix: steps).startLog(of: 1) == ["N1", winner])
  }

  @Test("Fixing the order of messages to different nodes reaches every state in fewer steps", arguments: Sample.take(1, of: [false, true]))
  func partialOrder(hasSlowDisks: Bool) throws {
    var bounds = bounds(log: 3)
    (bounds.stepsMax, bounds.crashesMax, bounds.hasSlowDisks) = (Sample.size(4, full: 6), 1, hasSlowDisks)
    let reduced = try explore(bounds, granularity: .singleMessages)
    bounds.triesEveryOrder = true
    let whole = try explore(bounds, granularity: .singleMessages)
    #expect(reduced.isExhausted && reduced.states == whole.states && reduced.transitions < whole.transitions)
  }

  @Test("The search ticks followers only if the bounds allow ticks", arguments: [0, 2])
  func ticks(count: Int) throws {
    var settings = ClusterSettings(nodeCount: 3, fastPath: false)
    (settings.preVote, settings.checkQuorum, settings.electionTicks) = (true, true, 2)
    var run = Run(settings: settings)
    for line in ["campaign 1", "settle", "crash 1"] { try run.perform(line: line) }
    var bounds = OnwardBounds()
    (bounds.stepsMax, bounds.proposalsMax, bounds.crashesMax, bounds.ticksMax) = (4, 0, 0, count)
    var search = OnwardSearch(from: run, bounds: bounds)
    while search.search(transitions: 1_000) {}
    #expect(search.report.isExhausted && search.report.coverage.contains("tick") == (count > 0))
  }
}
