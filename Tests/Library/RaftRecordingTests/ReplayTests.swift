import Raft
import RaftRecording
import Simulation
import TestSupport
import Testing

@Suite("Replaying recordings") struct ReplayTests {
  @Test(
    "Random runs with slow disks, crashes, snapshots, membership changes and transfers replay to equal states",
    arguments: [true, false])
  func randomRuns(fastPath: Bool) throws {
    var comparedCount = 0
    for seed in Seeds.range(usual: 5, sample: 1) {
      let run = try RecordedRun(seed: seed, fastPath: fastPath)
      var last: [NodeID: Replayed] = [:]
      for file in try run.files {
        let replayed = try Replayed([Recording(path: file)])
        #expect(replayed.difference == nil, "seed \(seed), \(file)")
        comparedCount += replayed.comparedCount
        last[replayed.replay.node.replica.id] = replayed
      }
      // Compare the complete state, including pending messages and the stored log, not just the recorded summaries.
      for node in run.cluster.nodes where node.isAlive {
        if let raft = node.raft?.raw { #expect(last[node.id]?.replay.isSame(as: raft) == true, "seed \(seed), node \(node.id)") }
      }
    }
    #expect(comparedCount > Sample.size(100, full: 1000))
  }

  @Test(
    "The files left in a ring replay from the state in their headers", arguments: [true, false])
  func ring(fastPath: Bool) throws {
    let bytesMax = 24 << 10
    let run = try RecordedRun(seed: 3, fastPath: fastPath, eventCount: 1500) { $0.bytesMax = bytesMax }
    let recordings = try run.files.map { try Recording(path: $0) }
    #expect(!run.directory.path.isEmpty)
    for node in run.cluster.nodes {
      let own = recordings.filter { $0.header.config.id == node.id }
      #expect(own.reduce(0) { $0 + $1.byteCount } <= bytesMax)
      let life = own.filter { $0.header.recorderStart == own.last?.header.recorderStart }
      if life.isEmpty { continue }
      let replayed = try Replayed(life)
      #expect(replayed.difference == nil, "node \(node.id)")
      if let raft = node.raft?.raw { #expect(replayed.replay.isSame(as: raft), "node \(node.id)") }
    }
    #expect(recordings.contains { $0.header.inputCount > 0 })
  }

  @Test("Without payloads the states are the same, and no payload is in the files")
  func hashedPayloads() throws {
    let settings = ClusterSettings(nodeCount: 3)
    var inputs: [Input] = [.campaign(1)]
    for number in 0..<30 {
      inputs += (0..<6).map { _ in .tick(nil) } + [.propose(node: NodeID(number % 3 + 1), value: "a-secret-\(number)")]
      inputs += (0..<40).map { .deliver(40 * number + $0 + 1) }
    }
    inputs += [.snapshot(1), .compact(1, nil)]
    func texts(_ run: RecordedRun) throws -> [Bool] {
      try run.files.map { try Recording.bytes(of: $0).contains("a-secret") }
    }
    let open = try RecordedRun(settings: settings, inputs: inputs)
    let hashed = try RecordedRun(settings: settings, inputs: inputs) {
      $0.inputsPerMark = 1
      $0.payloads = .hashed
    }
    #expect(try texts(open) == [true, true, true])
    #expect(try texts(hashed) == [false, false, false])
    for file in try hashed.files {
      let replayed = try Replayed([Recording(path: file)])
      #expect(replayed.difference == nil)
      #expect(replayed.comparedCount > 50)
    }
  }
}

extension Recording {
  /// Reads a file as Latin-1, so that its bytes can be searched for text.
  static func bytes(of path: String) throws -> String {
    String(String.UnicodeScalarView(try FileBytes.read(path).map { Unicode.Scalar($0) }))
  }
}
