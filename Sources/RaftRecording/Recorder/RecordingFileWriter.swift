import Raft

/// The file output of a ``RecordEncoder``. Buffers records, rotates files and tracks write failures.
struct RecordingFileWriter {
  /// The number of inputs between attempts to resume recording after a failure.
  private static let inputsPerTrial: UInt64 = 4096
  /// The buffer is flushed when it exceeds this size.
  private static let bytesHeldMax = 1 << 16

  private let directory: String
  private let options: RecorderOptions
  /// The reason that recording stopped, or nil if there is no error.
  private(set) var problem: String?
  /// Whether a file is open for writing.
  private(set) var isRecording = false

  private var ring: RecordingRing?
  private var records = RecordFrames()
  /// The size of the current file's header. A file holds at least this many bytes of inputs too. Otherwise a large state would cause a
  /// rotation on every input.
  private var headingByteCount = 0

  init(directory: String, options: RecorderOptions) {
    self.directory = directory
    self.options = options
  }

  /// Returns whether it is time to rotate the file or, after a failure, to retry.
  func isDue(atInput inputCount: UInt64) -> Bool {
    if !isRecording { return problem != nil && inputCount % Self.inputsPerTrial == 0 }
    return (ring?.bytesInFile ?? 0) >= max(ring?.bytesInFileMax ?? .max, 2 * headingByteCount)
  }

  /// Starts a new file with the given encoded header.
  mutating func begin(with heading: [UInt8], of node: NodeID) {
    flush()
    records = RecordFrames()
    records.append(heading)
    if records.bytes.count > options.bytesMax / 2 {
      return stop("the node's state takes \(records.bytes.count) bytes, more than half of the limit of \(options.bytesMax)")
    }
    headingByteCount = records.bytes.count
    do throws(FileCalls.Failure) {
      if ring == nil { ring = try RecordingRing(directory: directory, node: node, bytesMax: options.bytesMax) }
      try ring?.begin(with: RecordingFormat.magic + records.bytes)
    } catch { return stop("\(directory): \(error.reason)") }
    records.removeAll()
    isRecording = true
    if problem != nil {
      problem = nil
      options.report?("recording resumed")
    }
  }

  /// Buffers a record until the next flush.
  mutating func append(_ record: [UInt8]) {
    guard isRecording else { return }
    records.append(record)
    if records.bytes.count > Self.bytesHeldMax { flush() }
  }

  /// Stops recording and reports the reason. The node keeps running.
  mutating func stop(_ reason: String) {
    let isNews = problem == nil
    problem = "recording paused: \(reason)"
    isRecording = false
    records = RecordFrames()
    ring?.close()
    if isNews { options.report?("recording paused: \(reason)") }
  }

  /// Writes the buffered records to the file.
  mutating func flush() {
    guard isRecording, !records.bytes.isEmpty else { return }
    do throws(FileCalls.Failure) { try ring?.append(records.bytes) } catch { return stop("\(directory): \(error.reason)") }
    records.removeAll()
  }

  /// Flushes and closes the file.
  mutating func close() {
    flush()
    ring?.close()
  }
}
