import Exploration
import Raft
import Runs
import Simulation
import TestSupport
import Testing
import Trials

@Suite("Searches, random schedules and timed writes check moves (E10)") struct MoveCheckTests {
  private static let mutants = Mutant.all.filter { $0.rule.hasPrefix("E10") }.map(\.name)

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

  @Test("No write waits longer than in classic Raft, although some do without moves") func neverSlower() throws {
    var isAnySlowerWithout = false
    for seed in Seeds.range(usual: 60, sample: 3) {
      var writes = TimedWrites(seed: seed, nodeCount: [3, 5, 7][Int(seed % 3)], load: [0.02, 0.3, 1, 4, 0.1][Int(seed % 5)])
      writes.hasEqualLinks = seed % 2 == 1
      writes.isLeaderBusy = seed % 4 >= 2
      writes.count = 30
      let classic = try writes.waits(.classic).map { try #require($0) }
      func isAnySlower(_ mode: TimedWrites.Mode) -> Bool { zip(writes.waits(mode), classic).contains { $0 ?? .max > $1 } }
      #expect(!isAnySlower(.recommended), "seed \(seed)")
      isAnySlowerWithout = isAnySlowerWithout || isAnySlower(.withoutMoves)
    }
    #expect(isAnySlowerWithout)
  }

  @Test("A node's first write takes half of classic Raft's time") func loneWrite() {
    let writes = TimedWrites(seed: 1, nodeCount: 5, load: 1, count: 1)
    #expect(writes.waits(.recommended) == [20_000] && writes.waits(.classic) == [40_000])
  }

  @Test("With 10% loss, no more writes go missing than without moves") func loss() {
    let trials = Seeds.range(usual: 20, sample: 2).map { TimedWrites(seed: $0, nodeCount: 5, load: 0.3, lossPercent: 10) }
    func missingCount(_ mode: TimedWrites.Mode) -> Int { trials.flatMap { $0.waits(mode) }.count { $0 == nil } }
    #expect(missingCount(.recommended) <= missingCount(.withoutMoves))
  }
}
