import Exploration
import Runs
import Simulation
import TestSupport
import Testing
import Trials

@Suite("Exploring every schedule on the real core")
struct ExploreTests {
  private let small = ExplorationBounds(userIndexMax: 2, indexMax: 4, termMax: 3, crashesMax: 0, compactionsMax: 0)

  private func explore(_ bounds: ExplorationBounds, _ names: [String] = [], statesMax: Int = 100_000) -> ExplorationReport {
    var explorer = Explorer(bounds: bounds, mutants: Mutant.all(named: names))
    explorer.explore(states: statesMax)
    return explorer.report
  }

  @Test("With three nodes, two terms, a crash and a compaction, an exhaustive search finds no violation", .fullRunOnly)
  func smallBoundsAreSafe() {
    let report = explore(ExplorationBounds(userIndexMax: 2, indexMax: 3, termMax: 2, valuesPerIndex: 1))
    #expect(report.isExhausted)
    #expect(report.counterexample == nil)
    #expect(report.statesFastAhead > 0)
    for kind in StepKind.allCases where ![.proposeAndCrash, .change, .deliver, .campaignAgain, .persist, .apply, .read].contains(kind) {
      #expect(report.stepsByKind[kind.rawValue] > 0, "\(kind)")
    }
  }

  @Test("Telling the leader to campaign has no effect, and the search continues")
  func leaderCampaigns() {
    let bounds = ExplorationBounds(userIndexMax: 1, indexMax: 2, termMax: 2, crashesMax: 0, compactionsMax: 0)
    var explorer = Explorer(bounds: bounds, prefix: [ScheduleStep(.campaign(1))])
    explorer.explore(states: .max)
    #expect(explorer.report.isExhausted && explorer.report.counterexample == nil)
    #expect(explorer.startLog(of: 1) == ["N1"])
  }

  @Test("Repeated requests get the same response and add no states")
  func repeatedRequests() {
    var bounds = ExplorationBounds(userIndexMax: 2, indexMax: 3, termMax: 2, crashesMax: 0, compactionsMax: 0)
    let once = explore(bounds)
    bounds.repeatsRequests = true
    let again = explore(bounds)
    #expect(again.isExhausted && again.counterexample == nil)
    #expect(again.states == once.states && again.transitions > once.transitions)
  }

  @Test(
    "With an application that lags while a node joins, an exhaustive search finds no violation",
    .fullRunOnly)
  func slowApplication() {
    var bounds = ExplorationBounds(
      userIndexMax: 2, indexMax: 3, termMax: 2, valuesPerIndex: 1, crashesMax: 1, compactionsMax: 0, change: .promote)
    let quick = explore(bounds)
    bounds.hasSlowApplication = true
    let slow = explore(bounds)
    #expect(slow.isExhausted && slow.counterexample == nil && slow.states > quick.states)
    for kind in [StepKind.apply, .change, .restart, .win] { #expect(slow.stepsByKind[kind.rawValue] > 0, "\(kind)") }
  }

  @Test("The same search visits the same states")
  func isDeterministic() {
    let bounds = ExplorationBounds(userIndexMax: 2, indexMax: 3, termMax: 2, crashesMax: 0, compactionsMax: 0)
    #expect(explore(bounds) == explore(bounds))
  }

  @Test(
    "A disabled rule yields a counterexample that is safe with the rule enabled",
    arguments: Sample.take(1, of: [("M2", 8), ("M6", 7), ("M9", 9)]))
  func mutantIsFound(name: String, stepsMax: Int) throws {
    let found = try #require(explore(small, [name]).counterexample)
    #expect(found.schedule.count <= stepsMax)
    let replayed = Explorer(bounds: small, mutants: [try #require(Mutant.named(name))], prefix: found.schedule)
    #expect(replayed.report.counterexample == found)
    let harmless = Explorer(bounds: small, prefix: found.schedule)
    #expect(harmless.report.counterexample == nil)
  }

  @Test("A missing barrier (M18) yields a counterexample when a node joins", .fullRunOnly)
  func joining() throws {
    let bounds = ExplorationBounds(
      nodeCount: 4, userIndexMax: 3, indexMax: 4, termMax: 2, valuesPerIndex: 2, crashesMax: 0, compactionsMax: 0, change: .promote)
    let mutant = try #require(Mutant.named("M18"))
    // Start from a fixed prefix of the schedule, because a full search would visit hundreds of thousands of states.
    let prefix = [MacroStep.change(leader: 1), .propose(2, index: 3, value: 0), .replicate(term: 1, behind: 1, through: 2, to: 2)].map {
      ScheduleStep($0)
    }
    var explorer = Explorer(bounds: bounds, mutants: [mutant], prefix: prefix)
    explorer.explore(states: 100_000)
    let found = try #require(explorer.report.counterexample)
    #expect(found.violation.property == .leaderCompleteness)
    #expect(found.schedule.contains { if case .change = $0.step { true } else { false } })
    #expect(found.schedule.count <= 14)
    #expect(Explorer(bounds: bounds, prefix: found.schedule).report.counterexample == nil)
    let scenario = try #require(found.scenario(bounds: bounds, mutants: [mutant], title: "M18", searchingStates: 100_000, behind: prefix))
    #expect(scenario.text.contains("\nadd 4\n"))
  }

  @Test("Counting a vote from an older term (M7) is caught six steps from a prefix, with four nodes", .fullRunOnly)
  func oldVote() throws {
    let bounds = ExplorationBounds(nodeCount: 4, userIndexMax: 3, indexMax: 4, termMax: 4, crashesMax: 0, compactionsMax: 0)
    let mutant = try #require(Mutant.named("M7"))
    // S2 and S3 voted for y at index 3 while S1 led. S2 then led and chose x. Now S1 leads again, and the old votes arrive.
    let prefix = [
      MacroStep.propose(2, index: 2, value: 0), .propose(2, index: 3, value: 1), .propose(3, index: 3, value: 1),
      .propose(4, index: 3, value: 0), .campaign(2), .answer(1, candidate: 2), .answer(4, candidate: 2), .win(2, grants: [1, 4]),
      .campaign(1), .answer(3, candidate: 1), .answer(4, candidate: 1), .win(1, grants: [3, 4]),
    ].map { ScheduleStep($0) }
    var explorer = Explorer(bounds: bounds, mutants: [mutant], prefix: prefix)
    explorer.explore(states: 100_000)
    let found = try #require(explorer.report.counterexample)
    #expect(found.schedule.count == 18)
    #expect(found.violation.property == .leaderCompleteness)
    #expect(Explorer(bounds: bounds, prefix: found.schedule).report.counterexample == nil)
  }

  @Test("An incomplete search is reported as such")
  func cutShort() {
    let report = explore(small, statesMax: 100)
    #expect(!report.isExhausted)
    #expect(report.frontier > 0)
  }
}
