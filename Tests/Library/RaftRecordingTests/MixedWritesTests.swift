import Raft
import RaftRecording
import Runs
import Simulation
import Testing

@Suite("Recordings of a cluster in a rolling upgrade") struct MixedWritesTests {
  @Test("Synchronous and asynchronous nodes open together, and the simulation continues from them") func opens() throws {
    var recordings: [Recording] = []
    for isAsync in [false, true] {
      var settings = ClusterSettings(nodeCount: 3, seed: 1)
      settings.hasSlowDisks = isAsync
      let recorded = try RecordedRun(settings: settings, inputs: [.tick(nil)])
      recordings += try recorded.files.map { try Recording(path: $0) }.filter { ($0.header.config.id == 1) != isAsync }
    }
    var run = try OpenedRecordings(recordings).run
    #expect(run.cluster.nodes.map { $0.raft?.replica.config.asyncStorageWrites } == [false, true, true])
    run.seek(to: run.eventCount)
    for line in ["campaign 1", "settle", "propose 2 x", "settle"] { try run.perform(line: line) }
    #expect(run.cluster.nodes.map { $0.raft?.replica.log.committed } == [2, 2, 2])
    #expect(run.cluster.violations.isEmpty)
  }
}
