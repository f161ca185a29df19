import Raft
import Runs
import Simulation
import TestSupport
import Testing

@Suite("slow and load") struct WhatIfTests {
  private func run(_ commands: String, cluster: String = "") throws -> Run {
    var run = Run(settings: try ScenarioSettings.parse("cluster " + cluster, rules: .current))
    for line in ("campaign 1; settle; " + commands).split(separator: "; ") { try run.perform(line: String(line)) }
    return run
  }

  private func failure(_ commands: String) -> String {
    do {
      _ = try run(commands)
      return "none"
    } catch { return "\(error)" }
  }

  private func inputs(of run: Run) -> [Input] { (1...run.eventCount).compactMap(run.input) }

  private func flightTimes(in run: Run) -> [UInt64] {
    run.cluster.network.messages.filter { $0.message.kind == .fastProposal }.map { $0.dueAt - $0.sentAt }
  }

  private func reopened(_ run: Run) throws -> Run {
    var runner = ScenarioRunner(scenario: try Scenario.parse(run.sessionText(), file: "saved", rules: .current), file: "saved")
    runner.runToEnd()
    return runner.run
  }

  @Test(arguments: [
    ("slow S4", "slow 4 100"), ("slow 4 by 0.25s", "slow 4 250"), ("slow 4 0", "slow 4 off"), ("latency 1 2 0.5ms", "latency 1 2 500us"),
    ("load 1,000 requests", "load 1000"), ("load 9 with crashes every 20ms from S2, S3-S4", "load 9 at 2 3 4 every 20 with crashes"),
  ])
  func spelling(typed: String, canonical: String) throws {
    #expect(try Command.parse(typed)?.description == canonical)
    #expect(try Command.parse(canonical)?.description == canonical)
  }

  @Test(arguments: [
    ("load 10001", "1 to 10000 requests"), ("load 0", "1 to 10000 requests"), ("load 5 with", "expected crashes"),
    ("load 5 at 7", "there is no S7"), ("crash 2; load 5 at 2", "S2 is down"), ("load 10000 every 60000", "over 1000000 events"),
    ("isolate 2; load 100 at 2 every 1", "stopped after 64 of 100 requests"), ("slow 4 off", "S4 is not slow"),
    ("slow 4; slow 4", "already slow by 100 ms"), ("latency 4 100", "expected latency 1 4 100, or slow 4 100"),
    ("latency 1 4", "expected latency 1 4 100"), ("latency 1-4", "expected milliseconds (0 to 60000), as in latency 1 4 100"),
  ])
  func refusal(commands: String, reason: String) { #expect(failure(commands).contains(reason)) }

  @Test("Each message to or from a slow node takes that much longer") func slowMessages() throws {
    let run = try run("slow 4 70; slow 5 20; propose 4 x", cluster: "jitter=0")
    #expect(flightTimes(in: run) == [80_000, 80_000, 80_000, 100_000])
  }

  @Test(
    "A node's slowness is read back from the links",
    arguments: [
      ("nodes=5", "slow 4", [0, 0, 0, 100, 0]), ("nodes=3", "slow 2; slow 3 40", [0, 100, 40]),
      ("nodes=3", "slow 1 5; slow 2 6; slow 3 7; slow 2 off", [5, 0, 7]), ("nodes=3", "slow 2; heal", [0, 0, 0]),
      ("nodes=2", "slow 2; slow 2 off", [0, 0]), ("nodes=4", "latency 4-all 50; latency 1 2 900", [0, 0, 0, 40]),
    ])
  func slowness(cluster: String, commands: String, milliseconds: [UInt64]) throws {
    let state = try run(commands, cluster: cluster).cluster
    #expect(state.nodes.map { state.slowness(of: $0.id) / 1000 } == milliseconds)
  }

  @Test("Turning slowness off restores each link's own latency, also in a saved file") func unevenNetwork() throws {
    let run = try run("slow 3; slow 3 off; propose 3 x", cluster: "nodes=3 jitter=0 round-trips=500,900,1300")
    #expect(flightTimes(in: run) == [450, 650])
    #expect(try reopened(run).stateDigest() == run.stateDigest())
  }

  @Test(
    "A load is ordinary inputs, which tokens and saved files reproduce",
    arguments: Sample.take(1, of: ["", "classic", "recommended slow-disks", "nodes=1"]))
  func ordinaryInputs(cluster: String) throws {
    let run = try run("load 50 with crashes", cluster: cluster)
    let inputs = inputs(of: run)
    #expect(inputs.count { $0.verbName == "propose" } == 50)
    #expect(inputs.count { $0.verbName == "crash" } == 2)
    #expect(run.cluster.nodes.allSatisfy { $0.isAlive })
    #expect(run.cluster.isSettled)
    #expect(try ShareToken.open(ShareToken(run).text).run.stateDigest() == run.stateDigest())
    #expect(try reopened(run).stateDigest() == run.stateDigest())
  }

  @Test("A load depends on the seed, and not on how it is divided") func seeded() throws {
    var divided = try run("settle")
    guard case .load(let plan)? = try Command.parse("load 20")?.request else { throw CancellationError() }
    var generator = try LoadGenerator(plan, in: divided)
    while !generator.isFinished { try generator.advance(&divided, eventCountMax: 7) }
    #expect(try inputs(of: divided) == inputs(of: run("load 20")))
    func proposals(_ run: Run) -> [Input] { inputs(of: run).filter { $0.verbName == "propose" } }
    #expect(try proposals(divided) != proposals(run("load 20", cluster: "seed=2")))
  }

  @Test("Options choose the nodes and the mean spacing", arguments: [40, 300]) func options(milliseconds: Int) throws {
    let requests = Array(try run("load 100 at 2 5 every \(milliseconds)").cluster.requestHistory.records)
    #expect(Set(requests.map(\.node)) == [2, 5])
    let mean = Double(requests[99].time - requests[0].time) / 99_000
    #expect(abs(mean / Double(milliseconds) - 1) < 0.25)
  }

  @Test("Appends that are rejected forever add no delays to a request") func endlessRejections() throws {
    let commands = [
      "propose 5 x; deliver all MsgFastProp; deliver all MsgFastVote; deliver all MsgApp to 2; drop all",
      "campaign 2; deliver S2>S1 MsgVote; drop all; campaign 3; campaign 3; deliver all MsgVote to 4; deliver all MsgVote to 5",
      "deliver all MsgVoteResp to 3; deliver S3>S1 MsgApp; propose 1 y",
    ]
    var run = try run(commands.joined(separator: "; "), cluster: "fast share-commit break=electionSharesFastCommit")
    var rejectionCount = 0
    for _ in 0..<600 {
      for case .decision(1, .appendRejected) in run.playForward().facts { rejectionCount += 1 }
    }
    let history = run.cluster.requestHistory
    try #require(rejectionCount > 100)
    try #require(history.records[1].answer == nil)
    #expect(history.wait(ofRequestAt: 1, in: run.cluster).count < 10)
  }

  @Test("A load waits for the first leader") func withoutLeader() throws {
    var run = Run(settings: ClusterSettings())
    try run.perform(line: "load 5")
    #expect(run.cluster.requestHistory.records.count { $0.answer != nil } == 5)
  }
}
