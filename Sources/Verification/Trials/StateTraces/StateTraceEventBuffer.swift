import Raft
import Synchronization

/// Buffers trace events until they are taken.
final class StateTraceEventBuffer: TraceLogger {
  private let events = Mutex<[TraceEvent]>([])
  let form: TraceForm

  init(_ form: TraceForm = .etcd) { self.form = form }

  func trace(_ event: TraceEvent) { events.withLock { $0.append(event) } }

  /// Removes and returns the buffered events, in order.
  func take() -> [TraceEvent] {
    events.withLock { events in
      defer { events = [] }
      return events
    }
  }
}
