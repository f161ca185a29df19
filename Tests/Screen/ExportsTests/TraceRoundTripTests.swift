import ClusterView
import ClusterViewBuilder
import Explanations
import Exports
import Raft
import RandomSchedules
import Runs
import Simulation
import TestSupport
import Testing
import Traces

@Suite("A run that is exported as a trace and opened again")
struct TraceRoundTripTests {
  /// The safety properties that can be checked from a trace. The others concern disks and internal state, which a trace does not show.
  private static let visible: Set<String> = [
    "one-leader", "one-vote", "log-matching", "leader-append-only", "leader-completeness", "one-value", "linearizable",
  ]

  private func reopen(_ run: Run, _ label: String) throws -> TraceRun {
    let trace = try #require(try TraceReader.runs(in: TraceExport.text(of: run)).first)
    let indexes = 1...max(run.indexLast, 1)
    for (own, read) in zip(run.clusterView(indexes: indexes).nodes, trace.view(at: trace.stepCount, indexes: indexes).nodes) {
      #expect(own.name == read.name && own.isRunning == read.isRunning, "\(label)")
      guard own.isRunning else { continue }
      func describe(_ node: NodeView) -> [String] {
        node.cells.map { (cell: LogCell) -> String in
          // Conflict marks are computed by the viewer and are not part of the log.
          let state: LogCell.State = cell.state != .conflict ? cell.state : cell.term == nil ? .selfApproved : .leaderApproved
          // The panes spell out a new learner, whereas an exported trace keeps its released form.
          let value = cell.value.replacing("learner S", with: "lS")
          return "\(state) \(value) \(cell.term?.value ?? 0)"
        }
      }
      #expect(own.term == read.term && describe(own) == describe(read), "\(label), \(own.name)")
    }
    expectSameClients(run, trace.clientHistory, label)
    return trace
  }

  private func expectSameClients(_ run: Run, _ read: ClientHistoryView, _ label: String) {
    var replay = run
    replay.seek(to: 0)
    var calls = SimulatedCalls(start: replay.cluster)
    while !replay.isAtHead { calls.add(replay.stepForward(), replay.cluster) }
    func describe(_ view: ClientHistoryView) -> [String] {
      view.operations.map { "\($0.client) \($0.text) \($0.end != nil) \($0.isCulprit)" }
    }
    #expect(describe(calls.view) == describe(read), "\(label)")
  }

  @Test("Built-in scenarios show the same logs and reach the same verdict", arguments: Sample.take(10, of: BuiltInScenario.all.map(\.name)))
  func scenario(name: String) throws {
    var runner = ScenarioRunner(scenario: try #require(BuiltInScenario.named(name)).scenario(), file: name)
    _ = runner.runToEnd()
    let broken = Set(runner.run.cluster.violations.map(\.checker))
    let trace = try reopen(runner.run, name)
    #expect((trace.firstViolation != nil) == !broken.isDisjoint(with: Self.visible), "\(broken) \(trace.findings)")
  }

  @Test(
    "The indexes that a step reports as changed cover every cell that changes",
    arguments: Sample.last(1, of: ["contention", "break-logs-not-compared"]))
  func changes(name: String) throws {
    var runner = ScenarioRunner(scenario: try #require(BuiltInScenario.named(name)).scenario(), file: name)
    _ = runner.runToEnd()
    let trace = try reopen(runner.run, name)
    func cells(_ step: Int, _ index: UInt64) -> [String] {
      trace.logView(at: step, indexes: index...index).nodes.map { node -> String in
        let cell = node.cells[0]
        return "\(cell.state) \(cell.value) \(cell.isKnown)"
      }
    }
    for step in 1...trace.stepCount {
      for index in 1..<trace.lastIndex(at: step) + 1 where cells(step, index) != cells(step - 1, index) {
        #expect(trace.changedIndexes(at: step)?.contains(index) == true, "step \(step), index \(index)")
      }
    }
  }

  @Test("Random schedules with slow disks, snapshots and membership changes cause no false positives", arguments: [false, true])
  func random(isFast: Bool) throws {
    for seed in Seeds.range(usual: 12, sample: 1) {
      var schedule = RandomSchedule(seed: seed, fastPath: isFast)
      var run = Run(settings: schedule.cluster.settings)
      schedule.run(eventCount: 400)
      for input in schedule.inputs { run.apply(input) }
      let trace = try reopen(run, "seed \(seed)")
      #expect(trace.findings.map { TraceReport.details(of: $0, in: trace)[0] } == [], "seed \(seed)")
    }
  }
}
