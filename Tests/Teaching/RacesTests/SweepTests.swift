import Races
import Raft
import Runs
import Simulation
import TestSupport
import Testing

@Suite("The sweep of a race") struct SweepTests {
  private func sweep(_ axis: Sweep.Axis, cluster: String, commands: [String] = []) throws -> Sweep {
    var run = Run(settings: try ScenarioSettings.parse("cluster " + cluster, rules: .current))
    for line in ["campaign 2", "settle"] + commands { try run.perform(line: line) }
    var sweep = Sweep(SweepCluster(run, options: RaceOptions(for: run.settings)), by: axis)
    sweep.complete()
    return sweep
  }

  @Test("Without jitter, a lone write takes three message delays against four") func byProposer() throws {
    let sweep = try sweep(.proposer, cluster: "jitter=0 tick=10s")
    func waits(_ mode: ComparedMode) -> [UInt64?] { sweep.points.map { $0[mode].meanMicroseconds } }
    #expect(waits(.classic) == [40_000, 20_000, 40_000, 40_000, 40_000])
    #expect(waits(.paper) == [30_000, 20_000, 30_000, 30_000, 30_000] && waits(.directOnly) == waits(.paper))
    #expect(waits(.recommended) == [20_000, 20_000, 20_000, 20_000, 20_000])
    #expect(sweep.verdict[1] == "The fast track saves another 25% at S1, S3, S4 and S5.")
  }

  @Test func withThreeNodesTheGainIsThatOfDirectCommits() throws {
    let sweep = try sweep(.loss, cluster: "nodes=3 jitter=0 tick=1s round-trips=90ms,210ms,110ms")
    #expect(sweep.points[0].contest(.directOnly).result == .won && sweep.points[0].fastTrack.result == nil)
  }

  @Test("The run's slow nodes count: with two, no fast quorum is near") func slowNodes() throws {
    let sweep = try sweep(.proposer, cluster: "jitter=0 tick=10s", commands: ["slow 4", "slow 5"])
    #expect(sweep.points[0][.classic].meanMicroseconds == 40_000)
    #expect(sweep.points[0].contest(.paper).result == .lost)
  }

  @Test("Other seeds do not reverse a verdict", .fullRunOnly) func otherSeeds() throws {
    let sweeps = try [1, 100, 200].map { try sweep(.load, cluster: "seed=\($0)") }
    for position in sweeps[0].points.indices {
      let points = sweeps.map { $0.points[position] }
      #expect(Set(points.compactMap { $0.contest(.paper).result }).count <= 1)
      #expect(points.allSatisfy { Set($0[.paper].seedMeans).count >= 8 })
    }
    #expect(sweeps.allSatisfy { $0.points.first?.contest(.paper).result == .won })
    #expect(sweeps.allSatisfy { $0.points.last?.contest(.paper).result == .lost })
  }

  @Test("Load slows the paper's rules, and the verdict names the first load at which they lose") func byLoad() throws {
    let sweep = try sweep(.load, cluster: "nodes=4 jitter=0")
    #expect(sweep.points.allSatisfy { (38_000...40_000).contains($0[.classic].meanMicroseconds ?? 0) })
    #expect(sweep.points.first?.contest(.paper).result == .won)
    let lost = try #require(sweep.points.first { $0[.paper].meanMicroseconds ?? 0 > 42_000 })
    let loss = try Regex("and loses (at|from) \(sweep.label(of: lost.condition).name) write")
    #expect(sweep.verdict[2].contains(loss))
  }
}
