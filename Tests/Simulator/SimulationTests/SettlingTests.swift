import Raft
import Runs
import Simulation
import Testing

@Suite("Settling") struct SettlingTests {
  @Test(
    "A node that joins after a compaction gets a snapshot that includes it, also with bootstrap", arguments: [false, true], [false, true])
  func newcomer(bootstrap: Bool, fastPath: Bool) throws {
    var settings = ClusterSettings(nodeCount: 3, seed: 2, fastPath: fastPath)
    settings.bootstrap = bootstrap
    var run = Run(settings: settings)
    let lines = [
      "campaign 1", "settle", "learner 4", "settle", "propose 1 a", "settle", "compact 1", "add 5", "settle", "propose 5 b", "settle",
    ]
    for line in lines { try run.perform(try #require(try Command.parse(line))) }
    #expect(run.cluster.violations.isEmpty)
    let newcomer = try #require(run.cluster.node(5))
    #expect(newcomer.disk.snapshot().confState.voters.contains(5))
    #expect(newcomer.application.appliedIndex == run.cluster.node(1)?.application.appliedIndex)
  }

  @Test("A leader that has removed itself but keeps leading counts as settled")
  func removedLeader() throws {
    var settings = ClusterSettings(nodeCount: 3, seed: 1)
    settings.leadsWhenRemoved = true
    var run = Run(settings: settings)
    let lines = [
      "campaign 1", "settle", "remove 1", "settle", "expect leader 1", "propose 2 x", "settle", "expect committed any x at 3", "crash 1",
      "campaign 2", "settle", "expect leader 2",
    ]
    for line in lines { try run.perform(line: line) }
    #expect(run.cluster.violations.isEmpty)
  }

  private func run(_ settings: ClusterSettings, _ lines: String) throws -> Run {
    var run = Run(settings: settings)
    for line in lines.split(separator: "\n") { try run.perform(line: String(line)) }
    return run
  }

  @Test("A removed or demoted leader steps down, and the others settle", arguments: ["remove 1", "learner 1"])
  func leaderRemoved(change: String) throws {
    for fastPath in [true, false] {
      let run = try run(
        ClusterSettings(nodeCount: 3, seed: 2, fastPath: fastPath), "campaign 1\nsettle\n\(change)\nsettle\npropose 2 x\nsettle")
      #expect(run.cluster.isSettled && run.cluster.leader != 1)
      #expect(run.cluster.commits.records.contains { $0.tag == "x" })
    }
  }

  @Test("With leads-when-removed it keeps leading, as in etcd/raft") func leadsWhenRemoved() throws {
    let scenario = try Scenario.parse(
      "cluster nodes=3 seed=2 fast leads-when-removed\ncampaign 1\nsettle\nremove 1\n", file: "f", rules: .current)
    #expect(scenario.settings.leadsWhenRemoved && scenario.settings.line.contains(" leads-when-removed "))
    var run = try run(scenario.settings, "campaign 1\nsettle\nremove 1")
    for _ in 0..<9 { _ = try? run.perform(line: "deliver all") }
    #expect(run.cluster.leader == 1 && run.cluster.node(1)?.confState.voters == [2, 3])
  }

  @Test("A settled follower may hold an abandoned slot whose vote was lost")
  func orphan() throws {
    var run = try run(
      ClusterSettings(nodeCount: 3, seed: 2),
      """
      campaign 1
      settle
      propose 2 x
      """)
    // The cluster is not settled while the proposal is pending, even if all its messages are lost.
    try run.perform(line: "drop all")
    #expect(!run.cluster.isSettled)
    var wanted = run
    try wanted.perform(line: "settle")
    #expect(wanted.cluster.commits.records.last?.tag == "x" && wanted.cluster.isSettled)
    // S2 restarts with its self-approved entry but no pending proposal. It votes as soon as it learns of the leader, and that vote is lost.
    for line in ["crash 2", "restart 2", "tick", "deliver all MsgHeartbeat", "drop all MsgFastVote", "settle"] {
      try run.perform(line: line)
    }
    #expect(run.cluster.isSettled)
    #expect(run.cluster.node(2)?.raft?.fastStatus.slots.map(\.index) == [2])
    // S2's leftover self-approved entry does not block the next proposal, and is discarded once the log reaches that index.
    for line in ["propose 3 y", "settle"] { try run.perform(line: line) }
    #expect(run.cluster.commits.records.contains { $0.tag == "y" } && run.cluster.isSettled)
    #expect(run.cluster.node(2)?.raft?.fastStatus.slots.isEmpty == true)
  }

  @Test("A learner's votes from before its promotion are not counted or waited for (rules R14.6, L1, L3)")
  func promoted() throws {
    var settings = ClusterSettings(nodeCount: 3, seed: 2)
    settings.learnerCount = 1
    let start = try run(settings, "campaign 1\nsettle")
    // The learner's own proposal is lost before its promotion, so the learner retransmits it.
    var own = start
    for line in ["propose 4 x", "drop all", "add 4", "settle"] { try own.perform(line: line) }
    #expect(own.cluster.commits.records.count { $0.tag == "x" } == 1 && own.cluster.isSettled)
    #expect(own.cluster.node(1)?.confState.voters == [1, 2, 3, 4])
    // Another node's proposal reaches only the learner, whose vote does not count, and the proposer crashes. The learner's leftover
    // self-approved entry must not block proposals at that index or later ones.
    var orphan = start
    for line in ["propose 2 x", "deliver S2>S4 MsgFastProp", "deliver all MsgFastVote", "drop all", "crash 2", "add 4", "settle"] {
      try orphan.perform(line: line)
    }
    #expect(orphan.cluster.isSettled)
    for (node, tag) in [(3, "y"), (4, "z")] {
      try orphan.perform(line: "propose \(node) \(tag)")
      try orphan.perform(line: "settle")
      #expect(orphan.cluster.isSettled && orphan.cluster.commits.records.count { $0.tag == tag } == 1)
    }
  }

  @Test("Proposals that reach only the leader are decided together, in no more events than on the classic track")
  func reachesOnlyTheLeader() throws {
    func eventsAndTicks(fastPath: Bool) throws -> (events: Int, ticks: Int) {
      var run = try run(ClusterSettings(nodeCount: 5, seed: 1, fastPath: fastPath), "campaign 1\nsettle\ncut 2-3 2-4 2-5")
      for number in 1...64 { try run.perform(line: "propose 2 v\(number)") }
      let before = run.cursor
      try run.perform(line: "settle")
      let inputs = run.branches[0].inputs[before...]
      #expect(run.cluster.isSettled && run.cluster.commits.records.count { $0.tag.hasPrefix("v") } == 64)
      return (inputs.count, inputs.count { if case .tick = $0 { true } else { false } })
    }
    let fast = try eventsAndTicks(fastPath: true)
    let classic = try eventsAndTicks(fastPath: false)
    #expect(fast.ticks <= 2 && fast.events < classic.events)
  }
}
