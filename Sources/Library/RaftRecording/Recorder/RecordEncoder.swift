import Raft

/// The mutable state of a ``FlightRecorder``. Encodes each input once and passes the record to the file and to every observer.
struct RecordEncoder {
  private let options: RecorderOptions
  /// When the recording of the current node began. See ``RecordingHeader/recorderStart``.
  private var start: UInt64
  private var file: RecordingFileWriter?
  /// Streams that have received the node's state and get every subsequent record.
  private var observers: [RecordingStream] = []
  /// Streams that are still waiting for the node's state.
  private var newObservers: [RecordingStream] = []
  /// The records to send to observers at the next flush.
  private var batch = RecordBatch()
  /// Which consumers are waiting for a copy of the node's state: the next file, new observers, or both. Nil if no copy was requested.
  private var asked: (forFile: Bool, forNewObservers: Bool)?
  /// Whether a new file should start at the next opportunity.
  private var isFileDue: Bool = false
  /// Whether the node has returned a `Ready` that might not be persisted yet. Cleared by `advance()` or, with asynchronous writes, by the
  /// next input.
  private var isReadyOutstanding: Bool = false

  private var rate: PayloadRate?
  private var writer: RecordWriter
  private var inputCount: UInt64 = 0
  /// The number of answered reads that the node held after the previous input.
  private var answeredReadCount: Int = 0
  private var time: UInt64 = 0
  private var firstIndex: LogIndex = 0
  private var snapshotIndex: LogIndex = 0

  /// Creates an encoder that writes files to `directory`, or no files if it is nil.
  init(directory: String?, options: RecorderOptions) {
    self.options = options
    file = directory.map { RecordingFileWriter(directory: $0, options: options) }
    if file != nil, let limit: Int = options.payloadBytesPerSecondMax { rate = PayloadRate(bytesPerSecondMax: limit) }
    writer = RecordWriter(hashesPayloads: options.payloads == .hashed)
    start = options.clock?() ?? FileCalls.microseconds
  }

  /// The reason that files can't be written, or nil if there is no error.
  var problem: String? { file?.problem }

  private var now: UInt64 { options.clock?() ?? FileCalls.microseconds }

  /// Whether a file or an observer is consuming records.
  private var isRecording: Bool { file?.isRecording == true || !observers.isEmpty }

  /// Sends a header with the node's state to the consumers that requested it.
  mutating func begin(with node: RawNode<MemoryStorage>) {
    flush()
    // If the encoder didn't request this state, the node has restarted or been replaced.
    if asked == nil { forgetNode() }
    let asked = asked ?? (forFile: true, forNewObservers: true)
    (self.asked, isFileDue, isReadyOutstanding) = (nil, false, false)
    if !isRecording { time = max(now, time) }
    if !isRecording || asked.forFile { (firstIndex, snapshotIndex) = (node.storage.firstIndex(), node.storage.snapshot().index) }
    var header = RecordingHeader(config: node.replica.config, node: node)
    (header.hashesPayloads, header.recorderStart) = (writer.hashesPayloads, start)
    (header.inputCount, header.time) = (inputCount, time)
    if asked.forFile { file?.begin(with: header) }
    if asked.forNewObservers {
      for stream in newObservers { stream.begin(with: header) }
      observers += newObservers
      newObservers = []
    }
  }

  /// Ends the observers' streams, and makes the next file look like that of a new process. It does not continue the earlier inputs.
  private mutating func forgetNode() {
    endObservers()
    guard inputCount > 0 else { return }
    start = max(now, start + 1)
    inputCount = 0
  }

  /// Records an input.
  ///
  /// - Returns: Whether the caller should supply the node's state by calling `begin(with:)`.
  mutating func note(_ input: NodeInput, _ replica: inout Replica) -> Bool {
    inputCount += 1
    limitRate(input)
    switch input {
    case .tick, .tickQuiesced: makeRoom(for: replica.config.id)
    default: break
    }
    if isRecording { record(input, &replica) }
    answeredReadCount = replica.readStates.count
    switch input {
    case .ready: isReadyOutstanding = true
    case .advance: isReadyOutstanding = false
    default: if replica.config.asyncStorageWrites { isReadyOutstanding = false }
    }
    if file?.isDue(atInput: inputCount, firstIndex: replica.log.storage.firstIndex()) == true { isFileDue = true }
    if rate?.isExceeded == true { isFileDue = false }
    // Don't capture the state while a `Ready` is outstanding: its write may not be in storage yet, and the replay would miss it.
    asked = !isReadyOutstanding && (isFileDue || !newObservers.isEmpty) ? (isFileDue, !newObservers.isEmpty) : nil
    return asked != nil
  }

  mutating func makeRoom(for node: NodeID) { file?.makeRoom(for: node) }

  /// Pauses recording to the file while the payload rate is too high, and starts a new file once the rate has dropped.
  private mutating func limitRate(_ input: NodeInput) {
    guard var rate else { return }
    let wasExceeded: Bool = rate.isExceeded
    rate.count(input, at: now)
    self.rate = rate
    if wasExceeded && !rate.isExceeded { isFileDue = true }
    if rate.isExceeded { file?.pause("payloads arrive faster than \(options.payloadBytesPerSecondMax ?? 0) bytes per second") }
  }

  private mutating func record(_ input: NodeInput, _ replica: inout Replica) {
    let first = replica.log.storage.firstIndex()
    if first != firstIndex {
      firstIndex = first
      append(.compacted(firstIndex: first))
    }
    append(input)
    let isSummaryDue: Bool = inputCount % UInt64(max(options.inputsPerMark, 1)) == 0
    // The next `Ready` takes the answer away, so a later summary would miss it.
    let hasAnsweredRead: Bool = replica.readStates.count > answeredReadCount
    if isSummaryDue || hasAnsweredRead { append(StateSummary(of: &replica)) }
    switch input {
    // The application sends messages after a `Ready`. Flush now, so that inputs reach the file before any message they caused is sent.
    case .ready, .tick: flush()
    default: break
    }
  }

  /// Records a snapshot that the node read from storage, unless it is the same as the previous one.
  mutating func note(read snapshot: Snapshot) {
    guard isRecording, snapshot.index != snapshotIndex else { return }
    snapshotIndex = snapshot.index
    append(.snapshotRead(snapshot))
  }

  /// Reports to any attached observers whether the node proposes on the fast or the classic track, and why.
  mutating func note(_ report: TrackReport) {
    if observers.isEmpty { return }
    writer.removeAll()
    writer.write(number: 0)
    report.write(to: &writer)
    batch.append(writer.bytes)
  }

  /// Stops recording because the node's state couldn't be read. The node keeps running.
  mutating func stop(_ reason: String) {
    (asked, isFileDue) = (nil, false)
    file?.stop(reason)
    endObservers()
  }

  /// Attaches an observer's stream, starting at the node's next input.
  mutating func add(_ stream: RecordingStream) { newObservers.append(stream) }

  /// Passes the buffered records to the file and the observers.
  mutating func flush() {
    file?.flush()
    if batch.lengths.isEmpty { return }
    observers.removeAll { !$0.take(batch) }
    batch = RecordBatch()
  }

  /// Flushes the buffered records, first waiting for the file's header if it is still being written.
  mutating func flushAll() {
    file?.finishHeader()
    flush()
  }

  /// Flushes, closes the file and ends all streams.
  mutating func close() {
    flush()
    file?.close()
    endObservers()
    for stream in newObservers { stream.end() }
  }

  private mutating func endObservers() {
    for stream in observers { stream.end() }
    observers = []
  }

  private mutating func append(_ input: NodeInput) {
    let now = max(now, time)
    writer.removeAll()
    writer.write(number: now - time)
    input.write(to: &writer)
    time = now
    appendRecord()
  }

  private mutating func append(_ mark: StateSummary) {
    writer.removeAll()
    writer.write(number: 0)
    writer.write(number: RecordedItem.markCode)
    var values = mark.values
    writer.serialize(&values)
    appendRecord()
  }

  private mutating func appendRecord() {
    file?.append(writer.bytes)
    if !observers.isEmpty { batch.append(writer.bytes) }
  }
}
