import Raft

/// What a ``FlightRecorder`` has in its hands: each input becomes a record once, for the files and for all who observe.
struct Tape {
  private let options: RecorderOptions
  private let start: UInt64
  private var file: FileTape?
  /// Those who observe the node: they have its state, and get every record behind it.
  private var observers: [RecordingStream] = []
  /// Those who wait for the node's state.
  private var newcomers: [RecordingStream] = []
  /// What observers get with the next flush.
  private var batch = RecordBatch()
  /// For whom the node was asked for its state; nil where nobody has asked.
  private var asked: (forFile: Bool, forNewcomers: Bool)?

  private var writer: RecordWriter
  private var inputCount: UInt64 = 0
  private var time: UInt64 = 0
  private var firstIndex: LogIndex = 0
  private var snapshotIndex: LogIndex = 0

  /// - Parameter directory: where the files are; nil where there are none.
  init(directory: String?, options: RecorderOptions) {
    self.options = options
    file = directory.map { FileTape(directory: $0, options: options) }
    writer = RecordWriter(hashesPayloads: options.payloads == .hashed)
    start = options.clock?() ?? FileCalls.microseconds
  }

  /// Why no file is written; nil when all is well.
  var problem: String? { file?.problem }

  private var now: UInt64 { options.clock?() ?? FileCalls.microseconds }

  /// Whether anybody takes records.
  private var isRecording: Bool { file?.isRecording == true || !observers.isEmpty }

  /// Begins with the state of the node, for whoever has asked for it.
  mutating func begin(with node: RawNode<MemoryStorage>) {
    flush()
    // Nobody has asked: it is another node, or another start of one, and what was noted so far does not lead to it.
    if asked == nil { endObservers() }
    let asked = asked ?? (forFile: true, forNewcomers: true)
    self.asked = nil
    if !isRecording { time = max(now, time) }
    if !isRecording || asked.forFile { (firstIndex, snapshotIndex) = (node.storage.firstIndex(), node.storage.snapshot().index) }
    var heading = Heading(config: node.replica.config, node: node)
    (heading.hashesPayloads, heading.recorderStart) = (writer.hashesPayloads, start)
    (heading.inputCount, heading.time) = (inputCount, time)
    if asked.forFile && file != nil {
      writer.removeAll()
      Heading.write(heading, to: &writer)
      file?.begin(with: writer.bytes, of: node.replica.id)
    }
    if asked.forNewcomers {
      for stream in newcomers { stream.begin(with: heading) }
      observers += newcomers
      newcomers = []
    }
  }

  /// Takes note of an input.
  ///
  /// - Returns: whether the state of the node is wanted.
  mutating func note(_ input: NodeInput, _ replica: inout Replica) -> Bool {
    inputCount += 1
    if isRecording { record(input, &replica) }
    let isFileDue = file?.isDue(atInput: inputCount) ?? false
    asked = isFileDue || !newcomers.isEmpty ? (isFileDue, !newcomers.isEmpty) : nil
    return asked != nil
  }

  private mutating func record(_ input: NodeInput, _ replica: inout Replica) {
    let first = replica.log.storage.firstIndex()
    if first != firstIndex {
      firstIndex = first
      append(.compacted(firstIndex: first))
    }
    append(input)
    if inputCount % UInt64(max(options.inputsPerMark, 1)) == 0 { append(StateMark(of: &replica)) }
    switch input {
    // Behind a ready, what came of the inputs leaves the node.
    case .ready, .tick: flush()
    default: break
    }
  }

  /// Takes note of a snapshot that the node has read, unless it is the one that it read last.
  mutating func note(read snapshot: Snapshot) {
    guard isRecording, snapshot.index != snapshotIndex else { return }
    snapshotIndex = snapshot.index
    append(.snapshotRead(snapshot))
  }

  /// Hears that the node's state cannot be had. The node goes on.
  mutating func stop(_ reason: String) {
    asked = nil
    file?.stop(reason)
    endObservers()
  }

  /// Lets somebody observe the node from its next input on.
  mutating func add(_ stream: RecordingStream) { newcomers.append(stream) }

  /// Writes what is held back.
  mutating func flush() {
    file?.flush()
    if batch.lengths.isEmpty { return }
    observers.removeAll { !$0.take(batch) }
    batch = RecordBatch()
  }

  /// Writes what is held back, and ends.
  mutating func close() {
    flush()
    file?.close()
    endObservers()
    for stream in newcomers { stream.end() }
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

  private mutating func append(_ mark: StateMark) {
    writer.removeAll()
    writer.write(number: 0)
    writer.write(number: RecordedItem.markCode)
    var values = mark.values
    writer.pass(&values)
    appendRecord()
  }

  private mutating func appendRecord() {
    file?.append(writer.bytes)
    if !observers.isEmpty { batch.append(writer.bytes) }
  }
}
