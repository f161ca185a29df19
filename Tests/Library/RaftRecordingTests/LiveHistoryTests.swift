import Raft
import RaftRecording
import Runs
import Simulation
import TestSupport
import Testing

@Suite("The history of a live cluster") struct LiveHistoryTests {
  /// The steps of a recorded random schedule, and the cluster that replaying all of them produces.
  private func recording(seed: UInt64) throws -> (steps: [RecordedStep], end: Cluster) {
    let recorded = try RecordedRun(seed: seed)
    defer { withExtendedLifetime(recorded) {} }
    let run = try OpenedRecordings(recorded.files.map { try Recording(path: $0) }).run
    var steps: [RecordedStep] = []
    for case .recorded(let step) in run.branches[0].inputs { steps.append(step) }
    return (steps, run.cluster)
  }

  private func expectSameNodes(_ run: Run, _ end: Cluster) {
    for node in end.nodes {
      let shown = run.cluster.node(node.id)?.raft?.replica
      #expect(shown?.log.allEntries == node.raft?.replica.log.allEntries, "node \(node.id)")
      #expect(shown?.log.committed == node.raft?.replica.log.committed && shown?.term == node.raft?.replica.term, "node \(node.id)")
    }
  }

  @Test(
    "It is bounded, and discarding events changes no node and reports no false violation",
    arguments: Sample.take(2, of: Array(UInt64(1)...8)))
  func bounded(seed: UInt64) throws {
    let (steps, end) = try recording(seed: seed)
    var (run, history) = (Run(settings: end.settings), LiveHistory(byteCountMax: 24 << 10))
    var longest = 0
    for step in steps {
      history.follow(step, in: &run)
      history.discardOldEvents(of: &run)
      longest = max(longest, run.eventCount)
    }
    #expect(steps.count > 100 && longest < 45)
    #expect(history.firstViolation == nil)
    expectSameNodes(run, end)
  }

  @Test("A full history stops growing while the user has rewound, and catches up once old events are discarded") func postponed() throws {
    let (steps, end) = try recording(seed: 3)
    var (run, history) = (Run(settings: end.settings), LiveHistory(byteCountMax: 24 << 10))
    for step in steps { history.follow(step, in: &run, staying: run.eventCount >= 5) }
    #expect(history.isFull && run.cursor == 5 && run.eventCount <= 24)
    history.discardOldEvents(of: &run)
    #expect(run.isAtLiveHead && run.eventCount < 45)
    expectSameNodes(run, end)
  }

  @Test("Large values fill the history sooner, and discarding events keeps cut links cut") func payloads() throws {
    var settings = ClusterSettings(nodeCount: 2)
    settings.isRecorded = true
    var (run, history) = (Run(settings: settings), LiveHistory(byteCountMax: 1 << 20))
    let storage = MemoryStorage(snapshot: Snapshot(confState: ConfState(voters: [1, 2])), hardState: HardState())
    let node = RecordedNode(try RawNode(config: Config.published(id: 1), storage: storage))
    let proposals = [800_000, 2_000_000, 10].map { RecordedStep.Event.takes([.propose([[UInt8](repeating: 1, count: $0)])]) }
    var discardCount = 0
    let cut = try #require(FaultCommand("cut 1>2"))
    let opening: [RecordedStep.Event] = [.begins(node, .first), cut.event]
    for event in opening + proposals {
      history.follow(RecordedStep(node: 1, time: 1, event: event), in: &run)
      if history.isFull { discardCount += 1 }
      history.discardOldEvents(of: &run)
    }
    #expect(discardCount == 2 && !history.isFull)
    #expect(run.cluster.network.cutLinks == [Link(from: 1, to: 2)])
  }
}
