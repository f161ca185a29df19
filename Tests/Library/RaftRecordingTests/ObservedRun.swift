import Raft
import RaftRecording
import Runs
import Simulation
import Synchronization

/// A simulated cluster observed live, as by `fastraft attach` but without a network.
final class ObservedRun {
  private(set) var cluster: Cluster
  var merger: LiveMerger
  /// The observer's view of the run. Nil until enough data has arrived.
  private(set) var run: Run?
  private let time: SharedTime
  private let desk: RecorderRegistry
  private var waiting: [RecordedStep] = []
  private var streams: [NodeID: RecordingStream] = [:]

  /// A clock, in microseconds, shared by the nodes and the observer.
  private final class SharedTime: Sendable {
    let now = Mutex(UInt64(1_000_000))
  }

  /// Holds each node's current recorder.
  private final class RecorderRegistry: Sendable {
    let recorders = Mutex<[NodeID: FlightRecorder]>([:])
  }

  init(settings: ClusterSettings) {
    let (time, desk) = (SharedTime(), RecorderRegistry())
    (self.time, self.desk) = (time, desk)
    cluster = Cluster(settings: settings, traceLogger: nil) { id in
      var options = RecorderOptions()
      options.inputsPerMark = 1
      options.clock = { time.now.withLock { $0 } }
      let recorder = FlightRecorder(options: options)
      desk.recorders.withLock { $0[id] = recorder }
      return recorder
    }
    merger = LiveMerger(names: (1...settings.nodeCount).map { "node \($0)" })
  }

  var now: UInt64 { time.now.withLock { $0 } }

  /// Connects or reconnects the observer to a node.
  func connect(_ id: NodeID, byteCountMax: Int = 1 << 20) {
    let stream = RecordingStream(byteCountMax: byteCountMax) {}
    streams[id] = stream
    desk.recorders.withLock { $0[id]?.add(stream) }
  }

  func hangUp(_ id: NodeID) {
    streams.removeValue(forKey: id)?.end()
    merger.lose(Int(id) - 1, because: "the test has hung up")
  }

  func apply(_ input: Input) { cluster.apply(input) }

  /// Advances the clock and feeds the nodes' streams to the observer in chunks of `piece` bytes.
  func observe(piece: Int = .max, staying: Bool = false) throws {
    time.now.withLock { $0 += 20_000 }
    for (id, stream) in streams.sorted(by: { $0.key < $1.key }) {
      guard let bytes = stream.next() else {
        streams[id] = nil
        merger.lose(Int(id) - 1, because: "the connection was closed")
        continue
      }
      var rest = bytes[...]
      while !rest.isEmpty {
        guard try merger.take(Array(rest.prefix(piece)), from: Int(id) - 1, at: now) else { throw Lost(node: id) }
        rest = rest.dropFirst(piece)
      }
    }
    waiting += merger.events(at: now)
    if run == nil { run = merger.run(at: now) }
    guard run != nil else { return }
    for step in waiting { run?.follow(step, staying: staying) }
    waiting = []
  }

  /// Modifies the run as a user would from the UI.
  func change(_ change: (inout Run) throws -> Void) rethrows {
    guard var run = self.run else { return }
    self.run = nil
    defer { self.run = run }
    try change(&run)
  }

  /// The observer rejected a node's stream.
  struct Lost: Error { var node: NodeID }
}
