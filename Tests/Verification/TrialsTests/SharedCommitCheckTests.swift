import Exploration
import Raft
import Runs
import Simulation
import TestSupport
import Testing
import Trials

@Suite("Searches and random schedules check the commit index in elections (E8)") struct SharedCommitCheckTests {
  @Test(
    "A search catches the mutant, in a schedule that is safe without it", arguments: ["electionSharesFastCommit", "sharedCommitUnmatched"])
  func mutants(name: String) throws {
    let search = try #require(MutantSearch.all.first { $0.mutant.name == name })
    var explorer = Explorer(bounds: search.bounds, mutants: [search.mutant], prefix: search.prefix)
    explorer.explore(states: .max, statesMax: 20_000)
    let found = try #require(explorer.report.counterexample)
    var bounds = search.bounds
    bounds.options = [.shareCommit]
    #expect(Explorer(bounds: bounds, prefix: found.schedule).report.counterexample == nil)
  }

  @Test("Random schedules pass with the recommended settings, although some replace a majority of the voters") func soak() {
    let seeds = Seeds.range(usual: 100, sample: 16).map { SoakSeed(seed: $0, eventCount: 500, isRecommended: true) }
    #expect(seeds.compactMap(\.failure) == [])
    let changeCounts = seeds.flatMap(\.schedule.inputs).map { if case .joint(let joint) = $0 { joint.changes.count } else { 0 } }
    #expect(changeCounts.contains { $0 > 2 })
  }
}
