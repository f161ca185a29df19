import Exploration
import Raft
import Runs
import Simulation
import TestSupport
import Testing
import Trials

@Suite("The optional settings in the simulation") struct FastTrackOptionTests {
  struct Stall: CustomTestStringConvertible {
    let testDescription: String
    var settings = ""
    /// The commands that set up the stall and finally propose `x`.
    let lines: String
  }

  /// The settings of the server in release 0.3.
  static let unbounded = OptionalSettings([.eager, .avoidStalls, .votesByID, .mergeMessages])

  static let stalls = [
    Stall(testDescription: "removed", lines: "remove 3; settle; propose 3 x"),
    Stall(testDescription: "removed without knowing", lines: "block 1>3 MsgApp; remove 3; settle; propose 3 x"),
    Stall(testDescription: "lagging", lines: "block 1>3 MsgApp; propose 1 a; play until committed any a; propose 3 x"),
    // `settle` would wait until the lost forward has been sent again.
    Stall(
      testDescription: "skips an index", settings: "yields",
      lines: "propose 2 lost; drop all; propose 2 w; \(String(repeating: "deliver all; ", count: 5))propose 2 x"),
    Stall(testDescription: "reaches only the leader", lines: "cut 2-3; crash 3; block 2>1 MsgFastVote; propose 2 x"),
    Stall(testDescription: "holds a dead node's slot", lines: "propose 2 d; deliver 2>3 MsgFastProp; crash 2; drop all; propose 3 x"),
  ]

  /// The simulated milliseconds until `x` commits, or nil if that takes more than an election timeout.
  private func latency(_ stall: Stall, _ words: String) throws -> UInt64? {
    var run = Run(settings: try ScenarioSettings.parse("cluster nodes=3 fast \(stall.settings) \(words)", rules: .current))
    for line in "campaign 1; settle; \(stall.lines)".split(separator: "; ") { try run.perform(line: String(line)) }
    let start = run.cluster.time
    while run.cluster.time - start < 1_000_000 {
      if run.cluster.commits.records.contains(where: { $0.tag == "x" }) { return (run.cluster.time - start) / 1000 }
      run.apply(run.cluster.nextDueInput)
    }
    return nil
  }

  @Test("A proposal that stalls under the published rules commits within five message delays", arguments: stalls)
  func stall(_ stall: Stall) throws {
    #expect(try latency(stall, "") ?? .max > 100)
    #expect(try latency(stall, "eager avoid-stalls") ?? .max <= 70)
    #expect(try latency(stall, "eager avoid-stalls votes-by-id merge-messages") ?? .max <= 70)
    #expect(try latency(stall, "tuned") ?? .max <= 70)
  }

  @Test("The settings round-trip through a scenario's cluster line") func clusterLine() throws {
    for (words, options) in [
      ("", OptionalSettings([])), (" eager", OptionalSettings([.eager])),
      (" eager avoid-stalls votes-by-id merge-messages", Self.unbounded), (" tuned", .tuned),
      (" bound-proposals", OptionalSettings([.boundProposals])),
    ] {
      let line = "cluster nodes=3 seed=1 fast\(words)".withCurrentRules
      let settings = try ScenarioSettings.parse(line, rules: .current)
      #expect(settings.options == options && ScenarioSettings.text(of: settings) == line)
    }
  }

  @Test(
    "Random schedules stay safe and live",
    arguments: Sample.last(
      2,
      of: [
        OptionalSettings([.eager]), OptionalSettings([.avoidStalls]), OptionalSettings([.votesByID]),
        OptionalSettings([.boundProposals]), unbounded, .tuned,
      ]))
  func soak(options: OptionalSettings) {
    var fastCommits = 0
    for seed in Seeds.range(usual: 12, sample: 5) {
      let result = SoakSeed(seed: seed, eventCount: 600, options: options)
      #expect(result.failure == nil, "seed \(seed)")
      #expect((result.differential != nil) == (options[.eager] && options[.avoidStalls]))
      fastCommits += result.coverage[.fastCommit]
    }
    #expect(fastCommits > 0)
  }

  @Test("The fast track commits whatever classic Raft commits") func differential() {
    let trials = Seeds.range(usual: 60, sample: 15).map { DifferentialTrial(seed: $0, nodeCount: 3 + Int($0 % 3)) }
    #expect(trials.compactMap(\.failure) == [])
    #expect(trials.map(\.comparedCount).reduce(0, +) > Sample.size(15, full: 60))
  }

  @Test("Without stall avoidance the differential check fails, and the scenario that it saves replays") func differentialFails() throws {
    let trials = (UInt64(1)...60).lazy.map { DifferentialTrial(seed: $0, nodeCount: 3, options: OptionalSettings([.eager])) }
    let failed = try #require(trials.first { if case .stalled = $0.failure { true } else { false } })
    var runner = ScenarioRunner(
      scenario: try Scenario.parse(failed.scenarioText(title: "Stalled"), file: "stalled", rules: .current), file: "stalled")
    guard case .passed = runner.runToEnd() else {
      Issue.record("\(String(describing: runner.outcome))")
      return
    }
  }

  @Test("A bounded search finds no violation", arguments: Sample.last(1, of: [unbounded, .tuned])) func search(options: OptionalSettings) {
    var bounds = ExplorationBounds(userIndexMax: 3, indexMax: 4, termMax: 2, crashesMax: 0, compactionsMax: 0)
    bounds.options = options
    var explorer = Explorer(bounds: bounds)
    explorer.explore(states: Sample.size(1_000, full: 100_000))
    #expect(explorer.report.counterexample == nil && explorer.report.statesFastAhead > 0)
    if Sample.isFull { #expect(explorer.report.isExhausted) }
  }

  @Test("A search catches an eager leader that counts votes for other values", .fullRunOnly) func eagerMutant() throws {
    let mutant = try #require(Mutant.named("eagerLeaderCountsAnyVote"))
    #expect(MutantTrial.search(mutant, statesMax: 20_000)?.hasPrefix("leader-completeness") == true)
  }

  @Test("A search and random schedules catch a leader that appends a value without its payload") func payloadMutant() throws {
    let mutant = try #require(Mutant.named("decidesWithoutPayload"))
    #expect(MutantTrial.search(mutant, statesMax: 20_000) != nil)
    let seed = try #require((UInt64(1)...20).first { SoakSeed(seed: $0, eventCount: 300, mutants: [mutant]).failure != nil })
    #expect(SoakSeed(seed: seed, eventCount: 300, options: OptionalSettings([.votesByID])).failure == nil)
  }

  @Test(
    "A search catches the mutants of rule E3",
    arguments: [
      ("rejectionOverstatesCommit", "report a commit, although nothing is committed at index 2"),
      ("compactedRejectionMovesProposal", "of ‘2x’ retry at another index, although ‘2x’ is committed at index 2"),
    ])
  func rejectionSearch(name: String, explanation: String) throws {
    var explorer = Explorer(bounds: ExplorationBounds(userIndexMax: 2, indexMax: 4), mutants: [try #require(Mutant.named(name))])
    explorer.explore(states: 20_000)
    let violation = try #require(explorer.report.counterexample?.violation)
    #expect(violation.property == .trueRejection && violation.explanation.hasSuffix(explanation), "\(violation)")
  }

  @Test(
    "Differential trials catch the mutants of rule E3",
    arguments: Sample.take(1, of: ["rejectionOverstatesCommit", "compactedRejectionMovesProposal"]))
  func rejectionMutants(name: String) throws {
    let mutant = try #require(Mutant.named(name))
    let seed = try #require((UInt64(1)...600).first { DifferentialTrial(seed: $0, nodeCount: 3, mutants: [mutant]).failure != nil })
    #expect(DifferentialTrial(seed: seed, nodeCount: 3).failure == nil)
  }
}
