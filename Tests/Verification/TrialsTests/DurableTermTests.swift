import Raft
import RandomSchedules
import Runs
import Simulation
import TestSupport
import Testing
import Trials

@Suite("R19: nothing is applied before its term is durable") struct DurableTermTests {
  private func run(_ text: String, mutants: [Mutant] = []) throws -> Run {
    var scenario = try Scenario.parse(text, file: "R19", rules: .current)
    scenario.settings.mutants = mutants
    var run = Run(settings: scenario.settings)
    for step in scenario.steps { _ = try? run.perform(step.command) }
    return run
  }

  @Test(
    "A node with a stalled disk gets ahead of its stored term only without the rule",
    arguments: [falseAcknowledgement, failedRestart, secondValue])
  func scenarios(text: String) throws {
    #expect(try run(text).cluster.violations.isEmpty)
    let broken = try run(text, mutants: [.appliedBeforeTermDurable]).cluster.violations.map(\.checker)
    #expect(broken.first == "durable-applies")
  }

  @Test("The soak notices when the rule is off", arguments: [true, false]) func soak(fastPath: Bool) throws {
    // The earlier seeds pass.
    let firstSeed: UInt64 = fastPath ? 62 : 70
    let seeds = (firstSeed...2000).lazy.map {
      SoakSeed(seed: $0, eventCount: 1000, fastPath: fastPath, mutants: [.appliedBeforeTermDurable])
    }
    let failed = try #require(seeds.first { $0.failure != nil })
    #expect(failed.schedule.cluster.violations.first?.checker == "durable-applies")
    #expect(SoakSeed(seed: failed.seed, eventCount: 1000, fastPath: fastPath).failure == nil)
  }

  @Test("A commit that counts an unwritten entry is noticed at once", arguments: [true, false])
  func volatileCommit(leaderHasWritten: Bool) throws {
    let text = """
      cluster nodes=3 classic slow-disks
      campaign 1
      settle
      propose 1 x
      \(leaderHasWritten ? "persist 1" : "")
      deliver 1>2 MsgApp
      persist 2
      deliver 2>1 MsgAppResp
      """
    let cluster = try run(text, mutants: [try #require(Mutant.named("leaderCountsUnwritten"))]).cluster
    try #require(cluster.commits.event(of: 2) == cluster.eventCount)
    #expect((cluster.volatileCommit(formerMembers: []) == nil) == leaderHasWritten)
  }

  @Test("A sole voter that adds nodes with lower IDs is judged by its own former membership") func newNodes() {
    #expect(SoakSeed(seed: 900_004_476, eventCount: 500, isRecommended: true).failure == nil)
  }

  @Test("A token of release 0.8 opens with the rule off only if the rule changes its run") func oldTokens() throws {
    let affected = try ShareToken.open(Self.tokenAfterEarlyApply)
    #expect(affected.difference == nil)
    #expect(affected.run.settings.mutants == [.appliedBeforeTermDurable])
    let unaffected = try ShareToken.open(Self.tokenDuringCampaign)
    #expect(unaffected.difference == nil)
    #expect(unaffected.run.settings.mutants.isEmpty)
  }

  private static let tokenAfterEarlyApply = """
    fastraft1.AQMpY2x1c3RlciBub2Rlcz01IHNlZWQ9MSBjbGFzc2ljIHNsb3ctZGlza3OYAYGc48uy6tm0YlsSBQAnAgUBeAABBgMGAwYBAAIGARIBAAEGAQ
    YBAAYGAQYBBgEGAQ8IEhMUFSExQVENBQAOBS8CEgUfBQYEBgMGAQYBEgUfBQYCBgIFAh8DBQEfBAUBBQEAAgFEKcDWIQ
    """

  private static let tokenDuringCampaign = """
    fastraft1.AQMmY2x1c3RlciBub2Rlcz0zIHNlZWQ9MSBmYXN0IHNsb3ctZGlza3Maiv-TtdTx25h7BhIBABgSAjL7kqg
    """

  private static let falseAcknowledgement = """
    cluster nodes=5 classic slow-disks
    campaign 5
    settle
    propose 5 x to 2
    drop all
    campaign 1 with 3 4
    drop all
    isolate 1
    crash 5
    restart 5
    stall 2 on
    campaign 5 with 3 4
    play 70
    crash 2
    isolate 2
    reconnect 1-2
    restart 2
    play 60
    """

  private static let failedRestart = """
    cluster nodes=5 fast slow-disks
    campaign 5
    settle
    propose 5 x to 2
    learner 6 at 5
    persist 5
    deliver 5>2 MsgApp
    persist 2
    drop all
    crash 5
    restart 5
    campaign 1 with 3 4
    persist 1
    drop all
    isolate 1
    isolate 2
    campaign 5 with 3 4
    play 200 until commit 5 4
    reconnect 5-2
    stall 2 on
    play 70
    crash 2
    isolate 2
    restart 2
    reconnect 1-2
    play 40
    crash 2
    restart 2
    heal
    settle
    """

  private static let secondValue = """
    cluster nodes=5 fast slow-disks share-commit
    configure 2 share-commit=off
    crash 2
    restart 2
    campaign 1
    settle
    remove 4 at 1
    persist 1
    drop all
    crash 1
    restart 1
    campaign 5 with 3 4
    persist 5
    deliver 5>2 MsgApp
    persist 2
    drop all
    crash 5
    restart 5
    campaign 1 with 3 4
    persist 1
    drop all
    isolate 1
    isolate 2
    campaign 5 with 3 4
    play 200 until commit 5 3
    reconnect 5-2
    stall 2 on
    play 70
    crash 2
    isolate 2
    restart 2
    reconnect 1-2
    play 30
    configure 2 share-commit=on
    crash 2
    restart 2
    """
}
