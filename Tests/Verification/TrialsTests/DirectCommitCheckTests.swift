import Exploration
import Runs
import Simulation
import TestSupport
import Testing
import Trials

@Suite("Searches and random schedules check direct commits (E6)") struct DirectCommitCheckTests {
  private static let searches = MutantSearch.all.filter { $0.mutant.rule.hasPrefix("E6") }

  @Test("Every mutant of rules E6.1 to E6.4 has a search") func complete() {
    #expect(Set(Self.searches.map(\.mutant)) == Set(Mutant.all.filter { $0.rule.hasPrefix("E6") && $0.rule != "E6.5" }))
  }

  @Test("A search catches the mutant, in a schedule that is safe without it", arguments: Sample.take(1, of: Array(searches.indices)))
  func mutants(position: Int) throws {
    let search = Self.searches[position]
    var explorer = Explorer(bounds: search.bounds, mutants: [search.mutant], prefix: search.prefix)
    explorer.explore(states: .max, statesMax: 20_000)
    let found = try #require(explorer.report.counterexample, "\(search.mutant.name)")
    var bounds = search.bounds
    bounds.options = bounds.options.including([search.mutant].broken)
    #expect(Explorer(bounds: bounds, prefix: found.schedule).report.counterexample == nil)
  }

  @Test("A search lets a voter count its own acknowledgement, and catches one that counts itself twice", arguments: [false, true])
  func ownAcknowledgement(isBroken: Bool) throws {
    var bounds = ExplorationBounds(
      nodeCount: 5, userIndexMax: 2, indexMax: 3, termMax: 2, valuesPerIndex: 1, crashesMax: 0, compactionsMax: 0)
    bounds.options = [.direct]
    let opening: [MacroStep] = [.propose(2, index: 2, value: 0), .propose(3, index: 2, value: 0), .campaign(5), .answer(4, candidate: 5)]
    let mutants = isBroken ? [try #require(Mutant.named("proposerCountedTwice"))] : []
    var explorer = Explorer(bounds: bounds, mutants: mutants, prefix: opening.map { ScheduleStep($0) })
    explorer.explore(states: .max, statesMax: 20_000)
    #expect(isBroken ? explorer.report.counterexample != nil : explorer.report.isExhausted && explorer.report.counterexample == nil)
  }

  @Test("Random schedules catch a vote for a slot that its proposer has not written") func unwrittenSlot() throws {
    let mutants = [try #require(Mutant.named("ownSlotUnwritten"))]
    let failure = (UInt64(1)...100).lazy.compactMap { SoakSeed(seed: $0, eventCount: 400, mutants: mutants).failure }.first
    #expect(failure?.description.hasPrefix("durable-promises") == true)
  }

  @Test("A search by single messages counts copies too") func singleMessages() throws {
    let bounds = ExplorationBounds(userIndexMax: 2, indexMax: 3, termMax: 2, valuesPerIndex: 1, crashesMax: 0, compactionsMax: 0)
    let mutants = [try #require(Mutant.named("votesCountAsAcknowledgements"))]
    var explorer = Explorer(bounds: bounds, mutants: mutants, granularity: .singleMessages)
    explorer.explore(states: .max, statesMax: 20_000)
    #expect(explorer.report.counterexample?.violation.property == .leaderCompleteness)
  }

  @Test("Three nodes with reads are safe in two terms") func exhausted() {
    var bounds = ExplorationBounds(userIndexMax: 2, indexMax: 4, termMax: 2, crashesMax: 0, compactionsMax: 0)
    bounds.options = [.direct]
    bounds.hasReads = true
    var explorer = Explorer(bounds: bounds)
    explorer.explore(states: .max, statesMax: 20_000)
    #expect(explorer.report.isExhausted && explorer.report.counterexample == nil)
  }

  @Test("Random schedules pass, some with the setting on only some nodes", arguments: [false, true]) func soak(isTuned: Bool) {
    var options: OptionalSettings = [.direct]
    options.isTuned = isTuned
    let seeds = Seeds.range(usual: 100, sample: 12).map { SoakSeed(seed: $0, eventCount: 300, options: options) }
    #expect(seeds.compactMap(\.failure) == [])
    #expect(seeds.contains { $0.directCommitCount > 0 })
    #expect(seeds.contains { $0.schedule.cluster.nodes.contains { !$0.ownSettings.isEmpty } })
  }

  @Test("Random schedules catch a read that misses a follower's write") func staleRead() throws {
    let mutants = [try #require(Mutant.named("readsIgnoreRelease"))]
    let failure = (UInt64(1)...100).lazy.compactMap { SoakSeed(seed: $0, eventCount: 400, mutants: mutants).failure }.first
    #expect(failure?.description.hasPrefix("linearizable") == true)
  }
}
