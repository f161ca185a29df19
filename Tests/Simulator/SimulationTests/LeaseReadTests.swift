import Explanations
import Raft
import RandomSchedules
import Runs
import Simulation
import TestSupport
import Testing

@Suite("Reads under both kinds of lease") struct LeaseReadTests {
  /// Cuts S1 off after `offset` ticks, lets time pass with the commands in `waiting`, writes at a successor, and reads at S1.
  private func readAtOldLeader(_ settings: String, offset: Int = 1, waiting: [String] = ["tick 10"]) throws -> Run {
    var run = Run(settings: try ScenarioSettings.parse("cluster nodes=3 seed=5 \(settings)", rules: .current))
    let start = ["campaign 1", "put 1 k old"] + Array(repeating: "tick", count: offset) + ["partition 1 | 2 3"]
    for line in start + waiting + ["campaign 2", "put 2 k new", "read 1 k"] {
      try run.perform(line: line)
      while let next = run.cluster.network.nextDeliverable { run.apply(.deliver(next.number)) }
    }
    try #require(run.cluster.node(2)?.application.value(of: "k") == "new")
    return run
  }

  private func lastLines(_ run: Run) -> String { run.lines(of: run.cursor...run.cursor).map(\.text).joined(separator: "\n") }

  @Test("With perfect clocks, only the untimed lease serves a stale read", arguments: ["classic", "fast"], [1, 4, 9])
  func perfectClocks(track: String, offset: Int) throws {
    #expect(try readAtOldLeader("\(track) checkquorum lease-reads", offset: offset).cluster.readAnswers.last?.value == "old")
    for words in ["timed-leases", "checkquorum lease-reads timed-leases"] {
      let run = try readAtOldLeader("\(track) \(words)", offset: offset)
      #expect(run.cluster.readAnswers.isEmpty)
      #expect(lastLines(run).contains("has no valid lease"))
    }
  }

  @Test("A timed lease tolerates 10% of drift, and a stale read beyond that is reported as such") func drift() throws {
    #expect(try readAtOldLeader("timed-leases", waiting: ["clock 1 90%", "tick 10"]).cluster.readAnswers.isEmpty)
    let slow = try readAtOldLeader("timed-leases", waiting: ["clock 1 50%", "tick 10"]).cluster
    #expect(slow.readAnswers.last?.value == "old" && slow.unpromised.count == 1 && slow.violations.isEmpty)
  }

  @Test("The setting turns check-quorum on, and is written beside tuned") func clusterLine() throws {
    let settings = try ScenarioSettings.parse("cluster timed-leases tuned", rules: .current)
    #expect(ScenarioSettings.text(of: settings) == "cluster nodes=5 seed=1 fast checkquorum tuned timed-leases".withCurrentRules)
    #expect(throws: CommandSyntaxError.self) { try ScenarioSettings.parse("cluster checkquorum off timed-leases", rules: .current) }
  }

  private func failure(seed: UInt64, mutants: [Mutant] = []) -> ScheduleFailure? {
    var schedule = RandomSchedule(seed: seed, nodeCount: 3, fastPath: seed % 2 == 0, options: [.timedLeases], mutants: mutants)
    schedule.run(eventCount: 500)
    return schedule.failure
  }

  @Test("Random schedules stay linearizable") func soak() {
    for seed in UInt64(1)...20 { #expect(failure(seed: seed) == nil, "seed \(seed)") }
  }

  @Test(
    "Without any one rule, a random schedule finds a stale read",
    arguments: ["campaignDespitePromise", "leaseStartsAtResponse", "restartForgetsPromise", "transferKeepsLease"])
  func mutant(name: String) throws {
    let mutant = try #require(Mutant.named(name))
    let seed = try #require((UInt64(1)...200).first { failure(seed: $0, mutants: [mutant]) != nil })
    #expect(failure(seed: seed, mutants: [mutant])?.description.contains("linearizab") == true)
  }
}
