import Raft
import Runs
import Simulation
import Testing

@testable import RaftRecording

@Suite("Reads in recordings") struct RecordedReadsTests {
  /// In a joint configuration whose learner is down, the sole voter answers a read at its next tick.
  private static let commands = [
    "campaign 1", "put 1 k v", "settle", "joint learner 2 explicit", "settle", "crash 2", "read 1 k", "tick", "expect read 1 k v",
  ]

  /// Records the run with the default number of inputs between summaries, and returns the voter's recording.
  private func record(payloads: RecorderOptions.Payloads = .kept, rules: Release = .current) throws -> [UInt8] {
    var settings = ClusterSettings(nodeCount: 1)
    settings.rules = rules
    var run = Run(settings: settings)
    for command in Self.commands { _ = try run.perform(line: command) }
    let recorded = try RecordedRun(settings: run.settings, inputs: Array(run.branches[0].inputs)) { $0.payloads = payloads }
    return try FileBytes.read(recorded.files[0])
  }

  private func check(_ bytes: [UInt8]) throws -> MergeReport { try MergeReport(checking: [Recording(bytes, name: "voter")]) }

  @Test("They replay as they were answered", arguments: [RecorderOptions.Payloads.kept, .hashed])
  func same(payloads: RecorderOptions.Payloads) throws {
    #expect(try check(record(payloads: payloads)).problems == [])
  }

  @Test("A read that the replay leaves unanswered is reported") func unanswered() throws {
    let bytes = try record(rules: .release10)
    var header = try Recording(bytes, name: "voter").header
    header.config.rules.legacy.release = .release5
    var writer = RecordWriter(hashesPayloads: false)
    RecordingHeader.write(header, to: &writer)
    var altered = StreamRecords(bytes)
    altered.records[0] = writer.bytes
    let problem = try #require(try check(altered.bytes).problems.first)
    #expect(problem.hasSuffix("the number of waiting reads is 1 in the replay, but 0 in the recording"))
  }

  @Test("A read with another index is reported") func otherIndex() throws {
    func summary(afterReadAt index: LogIndex) throws -> StateSummary {
      var node = try RawNode(config: Config.published(id: 1), storage: MemoryStorage())
      try node.bootstrap(peers: [Peer(id: 1), Peer(id: 2)])
      try node.step(Message(kind: .readIndexResponse, to: 1, from: 2, term: 1, index: index, entries: [Entry(data: [7])]))
      return StateSummary(of: &node.replica)
    }
    let difference = try summary(afterReadAt: 1).difference(from: summary(afterReadAt: 2))
    #expect(difference == "the sum of the answered reads' indexes is 1 in the replay, but 2 in the recording")
  }
}
