import Raft
import Synchronization

/// Records every input to a node in a set of rotating files, so that you can later replay what the node did and see why.
///
/// ```swift
/// let recorder = FlightRecorder(directory: "/var/lib/app/recordings")
/// node.record(to: recorder)
/// ```
///
/// Each input is handed to the operating system before any of its effects leave the node, so killing the process loses only inputs that had
/// no effect on other nodes. There is one exception. If a new file starts with more than 1 MiB of node state, that state is written in the
/// background, and inputs are buffered in the meantime. See <doc:RecordingANode>.
public final class FlightRecorder: Sendable {
  private let encoder: Mutex<RecordEncoder>

  /// Creates a recorder for one node. Several nodes can share a directory.
  ///
  /// - Parameters:
  ///   - directory: The directory for the recording files. It is created, with its parents, if it is missing.
  ///   - options: The recorder's settings.
  public init(directory: String, options: RecorderOptions = RecorderOptions()) {
    encoder = Mutex(RecordEncoder(directory: directory, options: options))
  }

  /// Creates a recorder that writes no files. Use it to observe a running node, for example through `ObservationPort` in `RaftServer`.
  public init(options: RecorderOptions = RecorderOptions()) { encoder = Mutex(RecordEncoder(directory: nil, options: options)) }

  /// Attaches an observer's stream, starting at the node's next input.
  package func add(_ stream: RecordingStream) { encoder.withLock { $0.add(stream) } }

  /// Tells the current observers which track the node is using. Observers that connect later miss the report, so call this periodically.
  package func report(_ track: TrackReport) { encoder.withLock { $0.note(track) } }

  /// Deletes recordings of `node` if the disk is getting full. This also happens at each of the node's ticks.
  package func makeRoom(for node: NodeID) { encoder.withLock { $0.makeRoom(for: node) } }

  /// The reason that the recorder can't currently write files, or nil if there is no error.
  public var problem: String? { encoder.withLock { $0.problem } }

  /// Writes any buffered records.
  public func flush() { encoder.withLock { $0.flushAll() } }

  deinit { encoder.withLock { $0.close() } }
}

extension FlightRecorder: InputRecorder {
  package func begin(with node: RawNode<MemoryStorage>) { encoder.withLock { $0.begin(with: node) } }

  package func note(_ input: NodeInput, _ replica: inout Replica) -> Bool { encoder.withLock { $0.note(input, &replica) } }

  package func note(read snapshot: Snapshot) { encoder.withLock { $0.note(read: snapshot) } }

  package func stop(_ error: StorageError) { encoder.withLock { $0.stop("the node's storage cannot be read: \(error)") } }
}

extension RawNode {
  /// Starts recording all of the node's inputs to `recorder`. Pass nil to stop recording.
  public mutating func record(to recorder: FlightRecorder?) { record(to: recorder as (any InputRecorder)?) }
}

extension Node {
  /// Starts recording all of the node's inputs to `recorder`. Pass nil to stop recording.
  public func record(to recorder: FlightRecorder?) { record(to: recorder as (any InputRecorder)?) }
}
