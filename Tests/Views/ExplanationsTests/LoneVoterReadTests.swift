import RandomSchedules
import Runs
import Simulation
import TestSupport
import Testing

@Suite("Reads in a configuration with one voter") struct LoneVoterReadTests {
  private static let succession = "settle; isolate 1; campaign 2; put 2 k new; read 1 k; heal"

  @Test(
    "are never stale, unlike with etcd/raft's shortcut",
    arguments: [
      ("nodes=2 classic leads-when-removed", "remove 1; \(succession)"), ("nodes=2 fast leads-when-removed", "remove 1; \(succession)"),
      ("nodes=2 classic leads-when-removed", "learner 1; \(succession)"),
      ("nodes=1 classic slow-disks volatile", "put 1 k new; persist 1; crash 1; restart 1; campaign 1; persist 1; read 1 k; settle"),
    ])
  func stale(cluster: String, commands: String) throws {
    let lines = "campaign 1; settle; put 1 k old; settle; \(commands)".replacing("; ", with: "\n")
    #expect(try Story(cluster, lines).run.cluster.violations.isEmpty)
    #expect(try Story("\(cluster) break=loneVoterReadsAtOnce", lines).run.cluster.violations.map(\.checker) == ["linearizable"])
  }

  @Test("are covered by random schedules of one and two nodes") func random() {
    func failure(seed: UInt64, mutants: [Mutant] = []) -> ScheduleFailure? {
      var schedule = RandomSchedule(seed: seed, nodeCount: 1 + Int(seed % 2), fastPath: seed % 4 > 1, mutants: mutants)
      schedule.run(eventCount: 1000)
      return schedule.failure
    }
    #expect(failure(seed: 296, mutants: Mutant.all.filter { $0.name == "loneVoterReadsAtOnce" }) != nil)
    for seed in [296] + Seeds.range(usual: 20) { #expect(failure(seed: seed) == nil, "seed \(seed)") }
  }

  @Test(
    "are still answered",
    arguments: [
      ("nodes=1 classic", "read 1 k"), ("nodes=2 classic leads-when-removed", "remove 1; settle; read 1 k; deliver 1>2; deliver 2>1"),
      ("nodes=1 classic slow-disks volatile", "crash 1; restart 1; campaign 1; persist 1; read 1 k; settle"),
    ])
  func answered(cluster: String, commands: String) throws {
    _ = try Story(cluster, "campaign 1; settle; put 1 k v; settle; \(commands); expect read 1 k v".replacing("; ", with: "\n"))
  }
}
