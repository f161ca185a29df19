import Raft
import RaftRecording
import Simulation
import TestSupport
import Testing

@Suite("Merging recordings") struct MergeTests {
  /// Runs a merge to completion and returns its report.
  private static func merge(_ recordings: [Recording]) throws -> MergeReport {
    var merge = try RecordingMerge(recordings)
    while merge.next() != nil {}
    return merge.report
  }

  private static func recordings(_ run: RecordedRun) throws -> [Recording] { try run.files.map { try Recording(path: $0) } }

  @Test("Every message is sent before it arrives, and every state matches", arguments: [true, false])
  func randomRuns(fastPath: Bool) throws {
    for seed in Seeds.range(usual: 5, sample: 1) {
      let report = try Self.merge(Self.recordings(RecordedRun(seed: seed, fastPath: fastPath)))
      #expect(report.agrees, "seed \(seed): \(report.nodes.flatMap(\.problems)) \(report.firstUnsent ?? "")")
      #expect(report.matchedCount > 50, "seed \(seed)")
      #expect(report.strangerCount == 0, "seed \(seed)")
    }
  }

  @Test("Messages determine the order when clocks are skewed")
  func clocks() throws {
    let settings = ClusterSettings(nodeCount: 3)
    let inputs: [Input] = [.campaign(1)] + (1...400).map { .deliver($0) }
    let run = try RecordedRun(settings: settings, inputs: inputs) { options in
      let clock = Clock()
      options.inputsPerMark = 1
      // The recorders share a clock that jumps around, so their timestamps are inconsistent.
      options.clock = { clock.next() * 7919 % 1_000_000 + 1_000_000 }
    }
    let report = try Self.merge(Self.recordings(run))
    #expect(report.agrees)
    #expect(report.strangerCount == 0 && report.matchedCount > 5)
  }

  @Test("Messages from an unrecorded node are not errors")
  func missingNode() throws {
    let recordings = try Self.recordings(RecordedRun(seed: 4)).filter { $0.header.config.id != 2 }
    let report = try Self.merge(recordings)
    #expect(report.agrees)
    #expect(report.strangerCount > 0)
    #expect(!report.nodes.contains { $0.id == 2 })
  }

  @Test("Recordings from different clusters are detected")
  func otherClusters() throws {
    let (one, other) = (try RecordedRun(seed: 1), try RecordedRun(seed: 7))
    let classic = try RecordedRun(seed: 1, fastPath: false)
    #expect(throws: MergeError.self) { try RecordingMerge(Self.recordings(one) + Self.recordings(classic)) }
    #expect(throws: MergeError.nothing) { try RecordingMerge([]) }
    let mixed = try Self.recordings(one).filter { $0.header.config.id == 1 } + Self.recordings(other).filter { $0.header.config.id != 1 }
    let report = try Self.merge(mixed)
    #expect(!report.agrees || report.matchedCount < report.strangerCount)
  }
}
