import Exploration
import Raft
import Runs
import Simulation
import TestSupport
import Testing
import Trials

@Suite("Searches and random schedules check moves (E10)") struct MoveCheckTests {
  private static let mutants = Mutant.all.filter { $0.rule.hasPrefix("E10") && $0.verdict == .unsafe }.map(\.name)

  @Test("A search catches the mutant, and finds nothing in as many states without it", arguments: Sample.take(1, of: mutants))
  func searches(name: String) throws {
    let search = try #require(MutantSearch.all.first { $0.mutant.name == name })
    var explorer = Explorer(bounds: search.bounds, mutants: [search.mutant], prefix: search.prefix)
    explorer.explore(states: .max, statesMax: 20_000)
    let found = try #require(explorer.report.counterexample)
    #expect(found.violation.property == .oneIndex)
    var bounds = search.bounds
    bounds.options = bounds.options.including([search.mutant].broken)
    var sound = Explorer(bounds: bounds, prefix: search.prefix)
    sound.explore(states: .max, statesMax: explorer.report.states)
    #expect(sound.report.counterexample == nil)
  }

  @Test("Three nodes are safe in two terms", .fullRunOnly) func exhausted() {
    var bounds = ExplorationBounds(userIndexMax: 2, indexMax: 4, termMax: 2, crashesMax: 0, compactionsMax: 0)
    bounds.options = .recommended
    var explorer = Explorer(bounds: bounds)
    explorer.explore(states: .max, statesMax: 50_000)
    #expect(explorer.report.isExhausted && explorer.report.counterexample == nil)
  }

  @Test("Random schedules commit moved entries, and pass") func soak() {
    let seeds = Seeds.range(usual: 200, sample: 12).map { SoakSeed(seed: $0, eventCount: 300, isRecommended: true) }
    #expect(seeds.compactMap(\.failure) == [])
    #expect(seeds.contains { $0.movedCount > 0 })
  }
}
