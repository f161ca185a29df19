import Raft
import RaftRecording
import Runs
import Simulation
import TestSupport
import Testing

@Suite("Recordings opened as simulated runs") struct OpenedRecordingsTests {
  private static func open(_ run: RecordedRun) throws -> OpenedRecordings {
    try OpenedRecordings(run.files.map { try Recording(path: $0) })
  }

  @Test("Incremental loading gives the same events, even while rewound") func inPieces() throws {
    let recorded = try RecordedRun(seed: 3, fastPath: true)
    let whole = try Self.open(recorded).run
    var opened = try OpenedRecordings(opening: recorded.files.map { try Recording(path: $0) }, inputCount: 200)
    var run = opened.run
    #expect(run.eventCount < whole.eventCount / 2)
    run.seek(to: 1)
    while !opened.isAtEnd {
      for step in opened.readMore(inputCount: 7) { run.follow(step) }
    }
    run.stopFollowing()
    #expect(run.cursor == 1 && !run.isLive && run.milestones == whole.milestones)
    #expect((1...whole.eventCount + 1).allSatisfy { run.input(of: $0) == whole.input(of: $0) })
  }

  @Test("Its nodes end as the real ones did, and no safety property breaks", arguments: [true, false])
  func sameEnd(fastPath: Bool) throws {
    for seed in Seeds.range(usual: 5, sample: 1) {
      let recorded = try RecordedRun(seed: seed, fastPath: fastPath)
      let run = try Self.open(recorded).run
      #expect(run.cluster.violations.isEmpty, "seed \(seed): \(run.cluster.violations.first.map { "\($0)" } ?? "")")
      for node in recorded.cluster.nodes {
        guard var real = node.raft?.replica, var replayed = run.cluster.node(node.id)?.raft?.replica else { continue }
        #expect(StateSummary(of: &replayed) == StateSummary(of: &real), "seed \(seed), node \(node.id)")
        #expect(replayed.log.allEntries == real.log.allEntries, "seed \(seed), node \(node.id)")
      }
    }
  }

  @Test("A command at any event continues the run in the simulator", arguments: [2, 5])
  func acting(seed: UInt64) throws {
    var run = try Self.open(RecordedRun(seed: seed)).run
    let end = run.eventCount
    let digest = run.stateDigest()
    for event in [end / 3, end / 2, end] {
      run.checkout(0, at: event)
      for node in run.cluster.nodes where !node.isAlive { _ = try? run.perform(line: "restart \(node.id)") }
      _ = try? run.perform(line: "heal")
      _ = try? run.perform(line: "settle")
      #expect(run.cluster.violations.isEmpty, "event \(event): \(run.cluster.violations.first.map { "\($0)" } ?? "")")
      if run.cluster.leader == nil { continue }
      _ = try run.perform(line: "propose leader onward")
      _ = try? run.perform(line: "settle")
      #expect(run.cluster.commits.records.contains { $0.tag == "onward" }, "event \(event)")
    }
    run.checkout(0, at: end)
    #expect(run.stateDigest() == digest)
  }

  @Test("It replays identically when saved as a scenario") func saved() throws {
    let run = try Self.open(RecordedRun(seed: 4, eventCount: 100)).run
    let text = run.journalText(title: "What has really happened")
    var runner = ScenarioRunner(scenario: try Scenario.parse(text, file: "saved", rules: .current), file: "saved")
    guard case .passed = runner.runToEnd() else {
      Issue.record("it does not replay")
      return
    }
    #expect(runner.run.stateDigest() == run.stateDigest())
    #expect(run.eventCount > 30)
  }

  @Test("A node without a recording is unknown and cannot be started")
  func unknownNode() throws {
    let recorded = try RecordedRun(settings: ClusterSettings(nodeCount: 3), inputs: [.campaign(1)] + (1...60).map { .deliver($0) })
    let files = try recorded.files.map { try Recording(path: $0) }.filter { $0.header.config.id != 3 }
    var run = try OpenedRecordings(files).run
    #expect(run.cluster.node(3)?.isUnknown == true)
    #expect(run.cluster.node(1)?.isUnknown == false)
    run.apply(.restart(3))
    #expect(run.cluster.node(3)?.isAlive == false)
  }
}
