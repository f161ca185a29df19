import Dispatch
import Raft
import Synchronization

/// Encodes a header and writes it to a new file. If the node's state is large, the work runs on a background thread.
final class NewRecordingFile: Sendable {
  struct Outcome {
    var ring: RecordingRing?
    /// The buffer for subsequent records, which continues the checksum chain from the header.
    var frames = RecordFrames()
    var headerByteCount: Int = 0
    /// The reason that the file could not be started, or nil on success.
    var problem: String?
  }

  private let queue: DispatchQueue?
  private let result: Mutex<Outcome?> = Mutex(nil)

  init(header: RecordingHeader, ring: RecordingRing?, directory: String, bytesMax: Int, isInBackground: Bool) {
    queue = isInBackground ? DispatchQueue(label: "raft.recorder") : nil
    let work: @Sendable () -> Void = {
      let outcome: Outcome = Self.write(header, ring: ring, directory: directory, bytesMax: bytesMax)
      self.result.withLock { $0 = outcome }
    }
    if let queue { queue.async(execute: work) } else { work() }
  }

  /// The result of writing the header, or nil until the write has finished.
  var outcome: Outcome? { result.withLock { $0 } }

  func wait() { queue?.sync {} }

  static func tooLarge(_ byteCount: Int, bytesMax: Int) -> String {
    "the node's state takes \(byteCount) bytes, more than half of the limit of \(bytesMax) bytes for its recordings"
  }

  private static func write(_ header: RecordingHeader, ring: RecordingRing?, directory: String, bytesMax: Int) -> Outcome {
    var outcome = Outcome(ring: ring)
    var writer = RecordWriter(hashesPayloads: header.hashesPayloads)
    RecordingHeader.write(header, to: &writer)
    outcome.frames.append(writer.bytes)
    outcome.headerByteCount = outcome.frames.bytes.count
    if outcome.headerByteCount > bytesMax / 2 { return Outcome(ring: ring, problem: tooLarge(outcome.headerByteCount, bytesMax: bytesMax)) }
    do throws(FileCalls.Failure) {
      if outcome.ring == nil { outcome.ring = try RecordingRing(directory: directory, node: header.config.id, bytesMax: bytesMax) }
      try outcome.ring?.begin(with: RecordingFormat.magic + outcome.frames.bytes)
    } catch { outcome.problem = "\(directory): \(error.reason)" }
    outcome.frames = outcome.frames.continuation
    return outcome
  }
}
