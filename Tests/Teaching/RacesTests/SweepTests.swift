import Races
import Raft
import Runs
import Simulation
import TestSupport
import Testing

@Suite("The sweep of a race") struct SweepTests {
  private func sweep(_ axis: Sweep.Axis, cluster: String, commands: [String] = []) throws -> Sweep {
    var run = Run(settings: try ScenarioSettings.parse("cluster " + cluster))
    for line in ["campaign 2", "settle"] + commands { try run.perform(line: line) }
    var sweep = Sweep(SweepCluster(run, options: RaceOptions(for: run.settings)), by: axis)
    sweep.complete()
    return sweep
  }

  @Test("Without jitter, a lone write takes three message delays against four") func byProposer() throws {
    let sweep = try sweep(.proposer, cluster: "jitter=0 tick=10s")
    #expect(sweep.points.map(\.fast.meanMicroseconds) == [30_000, 20_000, 30_000, 30_000, 30_000])
    #expect(sweep.points.map(\.classic.meanMicroseconds) == [40_000, 20_000, 40_000, 40_000, 40_000])
    #expect(sweep.verdict == ["The fast track wins at S1, S3, S4 and S5.", "They tie at S2."])
  }

  @Test("The run's slow nodes count: with two, no fast quorum is near") func slowNodes() throws {
    let sweep = try sweep(.proposer, cluster: "jitter=0 tick=10s", commands: ["slow 4", "slow 5"])
    #expect(sweep.points[0].classic.meanMicroseconds == 40_000)
    #expect(sweep.points[0].winner == .classic)
  }

  @Test("Other seeds do not reverse a verdict", .fullRunOnly) func otherSeeds() throws {
    let sweeps = try [1, 100, 200].map { try sweep(.load, cluster: "seed=\($0)") }
    for position in sweeps[0].points.indices {
      let points = sweeps.map { $0.points[position] }
      #expect(Set(points.compactMap(\.winner)).count <= 1)
      #expect(points.allSatisfy { Set($0.fast.seedMeans).count >= 8 })
    }
    #expect(sweeps.allSatisfy { $0.points.first?.winner == .fast })
    #expect(sweeps.allSatisfy { $0.points.last?.winner == .classic })
  }

  @Test("Load slows only the fast track, and the verdict names the first load that classic Raft wins") func byLoad() throws {
    let sweep = try sweep(.load, cluster: "nodes=4 jitter=0")
    #expect(sweep.points.allSatisfy { (38_000...40_000).contains($0.classic.meanMicroseconds ?? 0) })
    #expect(sweep.points.first?.winner == .fast)
    let lost = try #require(sweep.points.first { $0.fast.meanMicroseconds ?? 0 > 42_000 })
    #expect(sweep.verdict[1].hasPrefix("Classic Raft wins at \(sweep.label(of: lost.condition).name) write"))
  }
}
