/// Additional data attached to some kinds of ``TraceEvent``.
public enum TraceEventDetail: Hashable, Sendable {
  /// No additional data.
  case none
  /// The leader's progress record for itself at the time it sends entries. This shows how much of the leader's log is durable.
  case progress(match: LogIndex, next: LogIndex)
  /// The operations of a configuration change that the leader is appending.
  case changes([ConfChangeSingle])
  /// The incoming voters of the configuration that is about to take effect.
  case voters([NodeID])
  /// The entries involved in the event.
  case entries([Entry])
  /// The index involved in the event: the applied index at startup, the index of the leader's barrier entry (rule R14.3) at a fast commit,
  /// or a read index.
  case index(LogIndex)
  /// The voters that elected the leader.
  case grants([NodeID])
  /// The committed entries in a ``Ready``. `isWritten` is true if the `Ready` involves a storage write, in which case the application must
  /// call ``RawNode/traceWrite()`` for that `Ready`.
  case work(committed: [Entry], isWritten: Bool)
  /// The contents of storage after a write.
  case disk(HardState, TraceHoldings)
}
