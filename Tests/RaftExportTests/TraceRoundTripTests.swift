import ClusterView
import RaftExplanation
import RaftExport
import RaftSession
import RaftSimulation
import RaftTraces
import TestSupport
import Testing

@Suite("A run that is exported as a trace and opened again")
struct TraceRoundTripTests {
  /// The other properties concern disks and internals, which a trace does not show.
  private static let visible: Set = [
    "one-leader", "one-vote", "log-matching", "leader-append-only", "leader-completeness", "one-value", "linearizable",
  ]

  private func reopen(_ run: Run, _ label: String) throws -> TraceRun {
    let trace = try #require(try TraceReader.runs(in: TraceExport.text(of: run)).first)
    let indexes = 1...max(run.indexLast, 1)
    for (own, read) in zip(run.clusterView(indexes: indexes).nodes, trace.view(at: trace.stepCount, indexes: indexes).nodes) {
      #expect(own.name == read.name && own.isRunning == read.isRunning, "\(label)")
      guard own.isRunning else { continue }
      func describe(_ node: NodeView) -> [String] {
        node.cells.map { "\($0.state == .conflict ? .leaderApproved : $0.state) \($0.value) \($0.term ?? 0)" }
      }
      #expect(own.term == read.term && describe(own) == describe(read), "\(label), \(own.name)")
    }
    return trace
  }

  @Test("Built-in scenarios show the same logs and reach the same verdict", arguments: BuiltInScenario.all.map(\.name))
  func scenario(name: String) throws {
    var runner = ScenarioRunner(scenario: try #require(BuiltInScenario.named(name)).scenario(), file: name)
    _ = runner.runToEnd()
    let broken = Set(runner.run.cluster.violations.map(\.checker))
    let trace = try reopen(runner.run, name)
    #expect((trace.firstViolation != nil) == !broken.isDisjoint(with: Self.visible), "\(broken) \(trace.findings)")
  }

  @Test("Random schedules, with slow disks, snapshots and membership changes, are not accused", arguments: [false, true])
  func random(isFast: Bool) throws {
    for seed in Seeds.range(usual: 12) {
      var schedule = RandomSchedule(seed: seed, fastPath: isFast)
      var run = Run(settings: schedule.cluster.settings)
      schedule.run(eventCount: 400)
      for input in schedule.inputs { run.act(input) }
      let trace = try reopen(run, "seed \(seed)")
      #expect(trace.findings.map { TraceReport.details(of: $0, in: trace)[0] } == [], "seed \(seed)")
    }
  }
}
