/// The set of events that a ``TraceLogger`` receives.
public enum TraceForm: String, Hashable, Sendable, CaseIterable {
  /// The events that etcd/raft traces, emitted at the same points. They cover only classic Raft with synchronous writes.
  case etcd
  /// etcd/raft's events, plus events for the fast track, storage, startup and reads. Each event is emitted after it happens and includes
  /// ``TraceEvent/holdings``. The application must call ``RawNode/traceWrite()``.
  case full
}
