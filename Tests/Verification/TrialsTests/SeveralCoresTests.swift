import Exploration
import Runs
import Simulation
import TestSupport
import Testing
import Trials

@Suite("Exploring on several cores")
struct SeveralCoresTests {
  private func explore(
    _ bounds: ExplorationBounds, _ names: [String], coreCount: Int, statesMax: Int? = nil, slice: Int = .max
  ) -> ExplorationReport {
    var explorer = Explorer(bounds: bounds, mutants: Mutant.all(named: names), coreCount: coreCount)
    while explorer.explore(states: slice, statesMax: statesMax) { if let statesMax, explorer.report.states >= statesMax { break } }
    return explorer.report
  }

  @Test(
    "One, two and three cores visit the same states and find the same counterexample",
    arguments: Sample.take(1, of: [[], ["M9"], ["M22b-stored"], ["M7"]]))
  func sameReport(mutants: [String]) {
    let bounds = ExplorationBounds(
      userIndexMax: 2, indexMax: 3, termMax: mutants.isEmpty ? 2 : 3, crashesMax: mutants.isEmpty ? 0 : 1, compactionsMax: 0)
    let statesMax = Sample.size(600, full: 2_000)
    let alone = explore(bounds, mutants, coreCount: 1, statesMax: statesMax)
    #expect(alone.states > 400)
    for coreCount in [2, 3] { #expect(explore(bounds, mutants, coreCount: coreCount, statesMax: statesMax) == alone, "\(coreCount)") }
    #expect(explore(bounds, mutants, coreCount: 2, statesMax: statesMax, slice: 100) == alone)
  }

  @Test("A step limit holds on any number of cores, and the unexpanded states are reported")
  func stepBound() {
    var bounds = ExplorationBounds(userIndexMax: 2, indexMax: 4, termMax: 3, crashesMax: 0, compactionsMax: 0)
    bounds.stepsMax = 5
    let alone = explore(bounds, [], coreCount: 1)
    #expect(alone.isExhausted && alone.depth == 5 && alone.statesCut > 0)
    #expect(explore(bounds, [], coreCount: 3) == alone)
    // A depth-first search may first reach a state by a longer path, hit the depth limit, and miss its successors.
    var newestFirst = Explorer(bounds: bounds, order: .depthFirst, coreCount: 3)
    newestFirst.explore(states: .max)
    #expect(!newestFirst.report.isExhausted && newestFirst.report.depth == 5 && newestFirst.report.counterexample == nil)
  }

  @Test("Depth-first search visits the same states as breadth-first, and goes deep early")
  func newestFirst() {
    let bounds = ExplorationBounds(userIndexMax: 2, indexMax: 3, termMax: 2, crashesMax: 0, compactionsMax: 0)
    let nearest = explore(bounds, [], coreCount: 1)
    var explorer = Explorer(bounds: bounds, order: .depthFirst)
    explorer.explore(states: 50)
    #expect(explorer.report.depth > explore(bounds, [], coreCount: 1, statesMax: explorer.report.states).depth)
    explorer.explore(states: .max)
    #expect(explorer.report.isExhausted && explorer.report.counterexample == nil)
    // Both search orders must find the same numbers of states and transitions, although they reach states by different paths. This shows
    // that the fields that the fingerprint omits have no effect.
    #expect(explorer.report.states == nearest.states && explorer.report.transitions == nearest.transitions)
  }
}
