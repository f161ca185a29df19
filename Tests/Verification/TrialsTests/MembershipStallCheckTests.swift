import Exploration
import Raft
import Runs
import Simulation
import TestSupport
import Testing
import Trials

@Suite("Scenarios and searches check the rule against membership stalls (E9)") struct MembershipStallCheckTests {
  /// S3 is the only member. S1 knows that, and grants its vote.
  private static let grantWithoutCommit = """
    cluster nodes=2 learners=1 recommended drop-when-down
    campaign 1
    settle
    joint add 3 remove 1 remove 2 explicit
    settle
    leave
    deliver all MsgApp
    deliver all MsgAppResp
    drop all
    crash 2
    play 3000
    expect leader 3
    """

  /// S2 needs a snapshot that names it, which S1 can store only once S2 has acknowledged the entries that it covers.
  private static let snapshotWaitsForCommit = """
    cluster nodes=1 recommended slow-disks
    campaign 1
    settle
    snapshot 1
    compact 1
    apply 1 off
    add 2
    propose 1 x
    persist 1
    persist 1
    apply 1 on
    crash 1
    restart 1
    play 300
    propose 1 y
    play 3000
    expect committed any y
    """

  private func passes(_ scenario: Scenario) -> Bool {
    var runner = ScenarioRunner(scenario: scenario, file: "stall")
    guard case .passed = runner.runToEnd() else { return false }
    return true
  }

  @Test(
    "The cluster stalls without the setting and without the guard, and recovers with them",
    arguments: [
      (grantWithoutCommit, "grantsOmitCommit"), (snapshotWaitsForCommit, "outgrownSnapshotWithheld"),
      (snapshotWaitsForCommit, "outgrownSnapshotRejected"),
    ])
  func stall(text: String, mutant: String) throws {
    let scenario = try Scenario.parse(text, file: "stall", rules: .current)
    #expect(passes(scenario))
    var withoutSetting = scenario
    withoutSetting.settings.options[.avoidMembershipStalls] = false
    #expect(!passes(withoutSetting))
    var withoutGuard = scenario
    withoutGuard.settings.mutants = [try #require(Mutant.named(mutant))]
    #expect(!passes(withoutGuard))
  }

  @Test("With the setting, a membership change takes no snapshot by itself", arguments: [false, true])
  func snapshotsOnRequest(avoidsStalls: Bool) throws {
    var settings = try ScenarioSettings.parse("cluster nodes=3 recommended", rules: .current)
    settings.options[.avoidMembershipStalls] = avoidsStalls
    var run = Run(settings: settings)
    for line in ["campaign 1", "settle", "compact 1", "remove 3", "settle"] { try run.perform(line: line) }
    let snapshot = try #require(run.cluster.node(1)).disk.snapshot()
    #expect(snapshot.confState.voters == (avoidsStalls ? [1, 2, 3] : [1, 2]))
  }

  @Test("A search with both rules is safe, although a removed node restores snapshots that do not name it", .fullRunOnly)
  func search() {
    var bounds = ExplorationBounds(
      nodeCount: 3, userIndexMax: 2, indexMax: 3, termMax: 2, valuesPerIndex: 1, crashesMax: 0, compactionsMax: 1, change: .remove)
    bounds.options = [.shareCommit, .avoidMembershipStalls]
    var explorer = Explorer(bounds: bounds)
    explorer.explore(states: .max, statesMax: 50_000)
    #expect(explorer.report.counterexample == nil)
    // Nodes that reject those snapshots reach other states, so the search does exercise the rule.
    var rejecting = Explorer(bounds: bounds, mutants: Mutant.all.filter { $0.name == "outgrownSnapshotRejected" })
    rejecting.explore(states: .max, statesMax: 50_000)
    #expect(rejecting.report.states < explorer.report.states)
  }
}
