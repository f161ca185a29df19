import Raft

/// What a ``Tape`` has for its files: records that are not written yet, and why nothing is written, where that is so.
struct FileTape {
  /// After how many inputs a recorder that had to stop tries again.
  private static let inputsPerTrial: UInt64 = 4096
  /// How many bytes are held back at most.
  private static let bytesHeldMax = 1 << 16

  private let directory: String
  private let options: RecorderOptions
  /// Why nothing is recorded; nil when all is well.
  private(set) var problem: String?
  /// Whether there is a file to write to.
  private(set) var isRecording = false

  private var ring: RecordingRing?
  private var records = RecordFrames()
  /// How many bytes the file's heading has. The inputs behind it get as many at least: a large state would begin a new file with each of them.
  private var headingByteCount = 0

  init(directory: String, options: RecorderOptions) {
    self.directory = directory
    self.options = options
  }

  /// Whether a new file is due, or, after a failure, another trial.
  func isDue(atInput inputCount: UInt64) -> Bool {
    if !isRecording { return problem != nil && inputCount % Self.inputsPerTrial == 0 }
    return (ring?.bytesInFile ?? 0) >= max(ring?.bytesInFileMax ?? .max, 2 * headingByteCount)
  }

  /// Begins a new file for a node, with the record of its heading.
  mutating func begin(with heading: [UInt8], of node: NodeID) {
    flush()
    records = RecordFrames()
    records.append(heading)
    if records.bytes.count > options.bytesMax / 2 {
      let size = "\(records.bytes.count) bytes, of \(options.bytesMax) that the recordings may have together"
      return stop("the node's state takes \(size)")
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
      options.report?("records again")
    }
  }

  /// Takes a record, to be written with the next flush.
  mutating func append(_ record: [UInt8]) {
    guard isRecording else { return }
    records.append(record)
    if records.bytes.count > Self.bytesHeldMax { flush() }
  }

  /// Stops recording, and says why. The node goes on.
  mutating func stop(_ reason: String) {
    let isNews = problem == nil
    problem = "does not record: \(reason)"
    isRecording = false
    records = RecordFrames()
    ring?.close()
    if isNews { options.report?("does not record: \(reason)") }
  }

  /// Writes what is held back.
  mutating func flush() {
    guard isRecording, !records.bytes.isEmpty else { return }
    do throws(FileCalls.Failure) { try ring?.append(records.bytes) } catch { return stop("\(directory): \(error.reason)") }
    records.removeAll()
  }

  /// Writes what is held back, and ends.
  mutating func close() {
    flush()
    ring?.close()
  }
}
