/// A destination for a node's ``TraceEvent`` values (etcd/raft's `TraceLogger`). The combined traces of all nodes can be checked against
/// etcd/raft's TLA+ specification.
public protocol TraceLogger: AnyObject, Sendable {
  /// Receives an event synchronously, as it happens.
  func trace(_ event: TraceEvent)

  /// The set of events to receive. The value must not change.
  var form: TraceForm { get }
}

extension TraceLogger {
  /// Defaults to etcd/raft's events.
  public var form: TraceForm { .etcd }
}
