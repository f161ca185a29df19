import Raft
import Runs
import Simulation
import TestSupport
import Testing

@testable import Explanations

@Suite("Can this entry still be lost?") struct EntryFateTests {
  private func run(_ cluster: String, _ logs: [String]) throws -> Run {
    let lines = ["cluster nodes=\(logs.count) \(cluster)"] + logs.enumerated().map { "given log \($0 + 1) \($1)" }
    return Run(settings: try Scenario.parse(lines.joined(separator: "\n"), file: "f", rules: .current).settings)
  }

  private func fates(_ run: Run, at index: LogIndex) -> [String] { run.whyNot(.commit(index: index, content: nil)).fates }

  @Test(
    "Figure 8(c) is unsafe and 8(e) is safe",
    arguments: ["classic", "classic prevote checkquorum", "classic slow-disks", "fast", "classic timed-leases"])
  func figure8(cluster: String) throws {
    let unsafe = try run(cluster, ["t1 t2 t4", "t1 t2", "t1 t2", "t1", "t1 t3"])
    #expect(fates(unsafe, at: 2).first?.hasPrefix("‘2.2’ can still be lost from index 2: S2, S3 and S5 can elect S5") == true)
    let safe = try run(cluster, ["t1 t2 t4", "t1 t2 t4", "t1 t2 t4", "t1", "t1 t3"])
    #expect(fates(safe, at: 3) == ["Every leader that the present logs can elect keeps ‘3.4’ at index 3."])
  }

  @Test("A node that has yet to restart can win once its promise has run out") func restartedRival() throws {
    let shared = "a t1 ✓ b t2"
    var run = try run("classic timed-leases", [shared, shared, shared, "a t1 ✓", "a t1 ✓ c t3"])
    for line in ["crash 5", "tick 10"] { try run.perform(line: line) }
    #expect(fates(run, at: 2).first?.hasPrefix("‘b’ can still be lost") == true)
  }

  @Test("An election that cannot be tried is no evidence of safety") func untried() throws {
    let logs = """
      cluster nodes=3 classic
      given log 1 a t1 b t2
      given log 2 a t1 b t2
      given log 3 a t1 c t3
      given term 1 900
      given term 2 900
      given term 3 3
      """
    let run = Run(settings: try Scenario.parse(logs, file: "f", rules: .current).settings)
    #expect(fates(run, at: 2).first?.hasPrefix("It is not known whether ‘b’ can still be lost") == true)
  }

  @Test("A self-approved value on a fast quorum is kept, and one on a bare majority is not") func selfApproved() throws {
    let quorum = try run("fast", ["t1 (x)", "t1 (x)", "t1 (x)", "t1 (x)", "t1 (y)"])
    #expect(fates(quorum, at: 2).map { $0.hasPrefix("Every leader") } == [true, false])
    let majority = try run("fast", ["t1 (x)", "t1 (x)", "t1 (x)", "t1 (y)", "t1 (y)"])
    #expect(fates(majority, at: 2).map { $0.contains("can still be lost") } == [true, true])
  }

  @Test("The commands lose the entry, and no commands lose a committed one", arguments: RandomRun.Kind.allCases)
  func random(kind: RandomRun.Kind) throws {
    var verdictCount = 0
    for seed in Seeds.range(usual: 8, sample: 1) {
      var random = RandomRun(kind, seed: seed)
      for _ in 0..<30 + seed * 37 % 70 { random.step() }
      let cluster = random.run.cluster
      if let committed = cluster.commits.records.last?.entry, cluster.diskFaults.isEmpty {
        #expect(EntryFate.of([committed], in: cluster) == [.kept], "seed \(seed)")
        verdictCount += 1
      }
      for entry in cluster.undecidedEntries(at: cluster.commits.lastIndex + 1) {
        let fate = EntryFate.of([entry], in: cluster)[0]
        if case .unknown(let reason) = fate { Issue.record("seed \(seed): \(reason)") }
        guard case .lost(let candidate, _, let commands) = fate else { continue }
        var run = random.run
        for command in commands { try run.perform(line: command) }
        let winner = try #require(run.cluster.commits[entry.index], "seed \(seed): \(commands)")
        #expect(!cluster.isSameEntry(winner.entry, entry) && winner.committedBy == candidate, "seed \(seed): \(commands)")
        verdictCount += 1
      }
    }
    #expect(verdictCount > 0)
  }
}
