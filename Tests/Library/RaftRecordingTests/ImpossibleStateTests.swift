import Foundation
import Raft
import RaftRecording
import RandomSchedules
import Runs
import Simulation
import Synchronization
import TestSupport
import Testing

/// Nodes send their complete state to observers. A tampered state with a valid checksum may be rejected, but must never crash the observer.
@Suite("Invalid node states") struct ImpossibleStateTests {
  /// Set `FASTRAFT_FUZZ=1` to mutate every byte instead of a sample.
  private static let triesAll = ProcessInfo.processInfo.environment["FASTRAFT_FUZZ"] != nil

  @Test("They are rejected or partly replayed, and never trap", arguments: Sample.take(2, of: Array(UInt64(1)...6))) func states(
    seed: UInt64
  ) throws {
    var (refusedCount, followedCount, number) = (0, 0, 0)
    for bytes in observerStreams(seed: seed, fastPath: seed % 3 != 0) {
      let records = StreamRecords(bytes).records
      for place in records[0].indices {
        for value: UInt8 in [0, 1, 3, 0x7f, 0x80, 0xff] {
          number += 1
          if !Self.triesAll && number * 7919 % 97 != 0 { continue }
          var changed = records
          changed[0][place] = value
          // Replace the byte with the varint for `UInt64.max`.
          if value == 0xff { changed[0].replaceSubrange(place...place, with: [UInt8](repeating: 0xff, count: 9) + [1]) }
          if follow(StreamRecords(changed).bytes) { followedCount += 1 } else { refusedCount += 1 }
        }
      }
    }
    #expect(refusedCount > 10 && followedCount > 10, "\(refusedCount) refused, \(followedCount) followed")
  }

  /// Returns the streams that the nodes of a random cluster send to an observer that attaches mid-run.
  private func observerStreams(seed: UInt64, fastPath: Bool) -> [[UInt8]] {
    var schedule = RandomSchedule(seed: seed, fastPath: fastPath)
    schedule.run(eventCount: 150)
    let recorders = Mutex<[FlightRecorder]>([])
    var cluster = Cluster(settings: schedule.cluster.settings, traceLogger: nil) { _ in
      let recorder = FlightRecorder()
      recorders.withLock { $0.append(recorder) }
      return recorder
    }
    for input in schedule.inputs.dropLast(50) { cluster.apply(input) }
    let streams = recorders.withLock { $0 }.map { recorder in
      let stream = RecordingStream(byteCountMax: 1 << 20) {}
      recorder.add(stream)
      return stream
    }
    for input in schedule.inputs.suffix(50) { cluster.apply(input) }
    return streams.compactMap { $0.next() }.filter { StreamRecords($0).records.count > 1 }
  }

  /// Replays a stream as an observer would.
  ///
  /// - Returns: Whether the stream was accepted and produced a run.
  private func follow(_ bytes: [UInt8]) -> Bool {
    var merger = LiveMerger(names: ["node 1"])
    guard (try? merger.take(bytes, from: 0, at: 1)) == true else { return false }
    let steps = merger.events(at: 3_000_000)
    guard var run = merger.run(at: 3_000_000) else { return false }
    for step in steps { run.follow(step) }
    return true
  }
}
