import Raft
import Synchronization
import Trials

/// Records the trace events of a cluster as newline-delimited JSON, in etcd/raft's trace format.
///
/// All nodes of a cluster share one recorder, so the lines are in the order in which the events happened. The caller sets the
/// simulated time. The recorder never reads a clock.
///
/// ```swift
/// let recorder = StateTraceRecorder()
/// let node = try RawNode(config: config, storage: storage, traceLogger: recorder)
/// recorder.timeMicroseconds = 1_500
/// // … drive the node …
/// write(recorder.take())
/// ```
///
/// The specification assumes that the initial members were added by ``RawNode/bootstrap(peers:)``, and only models the classic track.
final class StateTraceRecorder: TraceLogger {
  private struct State {
    var timeMicroseconds: UInt64 = 0
    var writer = StateTraceWriter()
    var text = ""
  }

  private let state = Mutex(State())

  /// The simulated time to stamp on subsequent events, in microseconds.
  var timeMicroseconds: UInt64 {
    get { state.withLock { $0.timeMicroseconds } }
    set { state.withLock { $0.timeMicroseconds = newValue } }
  }

  func trace(_ event: TraceEvent) {
    state.withLock { $0.text += $0.writer.line(event, timeMicroseconds: $0.timeMicroseconds) }
  }

  /// Removes and returns the newline-terminated lines recorded since the last call.
  func take() -> String {
    state.withLock { state in
      defer { state.text = "" }
      return state.text
    }
  }
}
