import Foundation
import Raft
import RaftRecording
import RandomSchedules
import Simulation
import Synchronization

/// A simulated run with a flight recorder on every node.
struct RecordedRun {
  /// The final state of the cluster.
  let cluster: Cluster
  let directory: TemporaryDirectory

  /// Runs the random schedule for `seed`.
  ///
  /// - Parameter change: Customizes the recorder options.
  init(
    seed: UInt64, fastPath: Bool = true, eventCount: Int = 300, _ change: (inout RecorderOptions) -> Void = { $0.inputsPerMark = 1 }
  ) throws {
    var schedule = RandomSchedule(seed: seed, fastPath: fastPath)
    schedule.run(eventCount: eventCount)
    try self.init(settings: schedule.cluster.settings, inputs: schedule.inputs, change)
  }

  init(settings: ClusterSettings, inputs: [Input], _ change: (inout RecorderOptions) -> Void = { $0.inputsPerMark = 1 }) throws {
    let directory = try TemporaryDirectory()
    let clock = Clock()
    var options = RecorderOptions()
    options.clock = { clock.next() }
    change(&options)
    let recorders = Mutex<[FlightRecorder]>([])
    var cluster = Cluster(settings: settings, traceLogger: nil) { [options] _ in
      let recorder = FlightRecorder(directory: directory.path, options: options)
      recorders.withLock { $0.append(recorder) }
      return recorder
    }
    for input in inputs { cluster.apply(input) }
    recorders.withLock { for recorder in $0 { recorder.flush() } }
    self.cluster = cluster
    self.directory = directory
  }

  /// The recording files, sorted by name.
  var files: [String] { get throws { try directory.files } }
}

/// A fake clock that advances by one microsecond on every read.
final class Clock: Sendable {
  private let time = Mutex(UInt64(1_000_000))

  func next() -> UInt64 {
    time.withLock { time in
      time += 1
      return time
    }
  }
}

/// A directory that is deleted, with its contents, on deinitialization.
final class TemporaryDirectory: Sendable {
  let path: String

  init() throws {
    path = FileManager.default.temporaryDirectory.appending(path: "recordings-\(UUID().uuidString)").path
    try FileManager.default.createDirectory(atPath: path, withIntermediateDirectories: true)
  }

  deinit { try? FileManager.default.removeItem(atPath: path) }

  /// The sorted paths of the directory's files.
  var files: [String] {
    get throws { try FileManager.default.contentsOfDirectory(atPath: path).sorted().map { "\(path)/\($0)" } }
  }
}
