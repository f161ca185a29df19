/// Which events a ``TraceLogger`` is told of.
public enum TraceForm: String, Hashable, Sendable, CaseIterable {
  /// Those of etcd/raft, each at the same place. They know classic Raft with synchronous writes only.
  case etcd
  /// Also the fast track, the disk, starts and reads. Each event is told when it has happened, with the node's ``TraceEvent/holdings``. The
  /// application calls ``RawNode/traceWrite()``.
  case full
}
