import ClusterViewBuilder
import Raft
import Runs
import Simulation
import Testing

@Suite struct ChangeSearchTests {
  /// The isolated node and the restarted one return to earlier values between two checkpoints.
  private static let commands: [String] = [
    "campaign 1", "settle", "step 600", "isolate 3", "step 120", "heal", "step 600", "crash 3", "restart 3", "propose 2 x", "step 600",
  ]

  @Test(arguments: ["fast", "fast prevote checkquorum slow-disks"]) func findsWhatSingleStepsShow(settings: String) throws {
    var run = Run(settings: try ScenarioSettings.parse("cluster nodes=3 \(settings)", rules: .current))
    for command in Self.commands { try run.perform(line: command) }
    let fields: [NodeField: (SimulatedNode) -> String] = [
      .role: { String(describing: $0.raft?.role) }, .term: { "\($0.disk.hardState.term)" },
      .commitIndex: { String(describing: $0.raft?.replica.log.committed) }, .leader: { String(describing: $0.raft?.replica.leader) },
    ]
    let states = try (0...run.eventCount).map { event in
      run.seek(to: event)
      return try #require(run.cluster.node(3))
    }
    for (field, value) in fields {
      let values = states.map(value)
      let changes = values.indices.dropFirst().filter { values[$0] != values[$0 - 1] }
      #expect(!changes.isEmpty)
      for (start, next) in zip([0] + changes, changes) {
        #expect(search(field, in: run, from: start, isForward: true) == .change(event: next))
      }
      for (previous, start) in zip([0] + changes, changes + [run.eventCount]) {
        #expect(search(field, in: run, from: start, isForward: false) == (previous == 0 ? .unchanged : .change(event: previous)))
      }
    }
  }

  private func search(_ field: NodeField, in run: Run, from event: Int, isForward: Bool) -> ChangeSearch.Outcome? {
    var run = run
    run.seek(to: event)
    var search = ChangeSearch(for: field, at: 3, in: run, isForward: isForward)
    search.advance(eventCountMax: .max)
    return search.outcome
  }
}
