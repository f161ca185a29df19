import Raft

/// The file output of a ``RecordEncoder``. Buffers records, rotates files and tracks write failures.
struct RecordingFileWriter {
  /// The number of inputs between attempts to resume recording after a failure.
  private static let inputsPerRetry: UInt64 = 4096
  /// The record buffer is flushed to the file when it grows beyond this many bytes.
  private static let bytesHeldMax = 1 << 16
  /// The largest node state that is written on the node's own thread. A larger one is written in the background, so that the node can keep
  /// sending heartbeats.
  private static let foregroundByteCountMax: Int = 1 << 20
  /// The most space that is left free for the node's own data. No disk takes this much between two ticks.
  private static let reserveByteCountMax: Int = 256 << 20

  private let directory: String
  private let options: RecorderOptions
  /// The reason that recording stopped, or nil if there is no error.
  private(set) var problem: String?
  /// Whether a file is open for writing.
  private(set) var isRecording = false

  private var ring: RecordingRing?
  private var records = RecordFrames()
  /// The size of the current file's header, which contains the node's state. A file isn't rotated until it holds at least this many bytes
  /// of inputs. Otherwise a large header could exceed the file size limit on its own and cause a rotation on every input.
  private var fileHeaderByteCount = 0
  /// The file whose header is being written. Records wait in `backlog` until the header is complete.
  private var next: NewRecordingFile?
  private var backlog = RecordBatch()
  /// If the node's state was too large to record, this is the log's first index at that time. Otherwise it is nil. Only compaction can
  /// shrink the state, so recording isn't retried until the first index changes.
  private var oversizedFrom: LogIndex?
  private var isShortOfSpace: Bool = false

  init(directory: String, options: RecorderOptions) {
    self.directory = directory
    self.options = options
  }

  /// Returns whether it is time to rotate the file or, after a failure, to retry.
  func isDue(atInput inputCount: UInt64, firstIndex: @autoclosure () -> LogIndex) -> Bool {
    if next != nil || isShortOfSpace { return false }
    if !isRecording { return problem != nil && inputCount % Self.inputsPerRetry == 0 && firstIndex() != oversizedFrom }
    return (ring?.bytesInFile ?? 0) >= max(ring?.bytesInFileMax ?? .max, 2 * fileHeaderByteCount)
  }

  /// Deletes old files of `node` if the disk is getting full, and pauses if that is not enough.
  mutating func makeRoom(for node: NodeID) {
    let reserve: Int = min(options.bytesMax, Self.reserveByteCountMax)
    // Resume only with room for a file, so that recording does not stop again at once.
    let wanted: Int = isShortOfSpace ? reserve + reserve / 4 : reserve
    guard let free: Int = options.freeByteCount(directory), free < wanted else {
      isShortOfSpace = false
      return
    }
    if isShortOfSpace { return }
    finishHeader()
    ring = ring ?? (try? RecordingRing(directory: directory, node: node, bytesMax: options.bytesMax))
    if ring?.free(byteCount: wanted - free) == true { return }
    isShortOfSpace = true
    stop("the disk of \(directory) has less than \(reserve) bytes free")
  }

  /// Starts a new file.
  mutating func begin(with header: RecordingHeader) {
    finishHeader()
    try? FileCalls.createDirectory(directory)
    makeRoom(for: header.config.id)
    if isShortOfSpace { return }
    let storage: MemoryStorage = header.node.storage
    let indexes: Range<LogIndex> = storage.firstIndex()..<storage.lastIndex() + 1
    let payloadByteCount: Int = indexes.reduce(storage.snapshot().data.count) { $0 + (storage.entry(at: $1)?.data.count ?? 0) }
    oversizedFrom = !header.hashesPayloads && payloadByteCount > options.bytesMax / 2 ? indexes.lowerBound : nil
    if oversizedFrom != nil { return stop(NewRecordingFile.tooLarge(payloadByteCount, bytesMax: options.bytesMax)) }
    let isLarge: Bool = payloadByteCount + 32 * indexes.count > Self.foregroundByteCountMax
    next = NewRecordingFile(header: header, ring: ring, directory: directory, bytesMax: options.bytesMax, isInBackground: isLarge)
    (ring, isRecording) = (nil, true)
    flush()
  }

  /// Buffers a record until the next flush.
  mutating func append(_ record: [UInt8]) {
    guard isRecording else { return }
    if next != nil {
      backlog.append(record)
      if backlog.bytes.count > options.bytesMax / 2 { finishHeader() }
      return
    }
    records.append(record)
    if records.bytes.count > Self.bytesHeldMax { flush() }
  }

  /// Like ``stop(_:)``, but writes the buffered records first. If a header is being written, does nothing rather than wait for that write.
  mutating func pause(_ reason: @autoclosure () -> String) {
    flush()
    if isRecording && next == nil { stop(reason()) }
  }

  /// Stops recording and reports the reason. The node keeps running.
  mutating func stop(_ reason: String) {
    if next != nil { finishHeader() }
    let shouldNotify = problem == nil
    problem = "recording paused: \(reason)"
    isRecording = false
    records = RecordFrames()
    ring?.close()
    if shouldNotify { options.report?("recording paused: \(reason)") }
  }

  /// Writes the buffered records to the file, unless its header is still being written.
  mutating func flush() {
    if let outcome: NewRecordingFile.Outcome = next?.outcome { continueFile(after: outcome) }
    guard isRecording, next == nil, !records.bytes.isEmpty else { return }
    do throws(FileCalls.Failure) { try ring?.append(records.bytes) } catch { return stop("\(directory): \(error.reason)") }
    records.removeAll()
  }

  /// Waits until the header has been written, then flushes the buffered records.
  mutating func finishHeader() {
    next?.wait()
    flush()
  }

  private mutating func continueFile(after outcome: NewRecordingFile.Outcome) {
    (next, ring, records, fileHeaderByteCount) = (nil, outcome.ring, outcome.frames, outcome.headerByteCount)
    defer { backlog = RecordBatch() }
    if let reason: String = outcome.problem { return stop(reason) }
    records.append(backlog)
    if problem != nil {
      problem = nil
      options.report?("recording resumed")
    }
  }

  /// Flushes and closes the file.
  mutating func close() {
    finishHeader()
    ring?.close()
  }
}
