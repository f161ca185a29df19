/// What belongs to some ``TraceEvent``s only.
public enum TraceEventDetail: Hashable, Sendable {
  /// Nothing.
  case none
  /// The sender's progress of itself, when it sends entries: what of its log is durable.
  case progress(match: LogIndex, next: LogIndex)
  /// The steps of a configuration change that enters a leader's log.
  case changes([ConfChangeSingle])
  /// The incoming voters of the configuration that is about to take effect.
  case voters([NodeID])
  /// The entries that the event is about.
  case entries([Entry])
  /// How far the application is at a start, the barrier of a fast commit, or the index of a read.
  case index(LogIndex)
  /// The voters whose grants have elected a leader.
  case grants([NodeID])
  /// What a ready lets the application apply, and whether ``RawNode/traceWrite()`` is going to tell of it.
  case work(committed: [Entry], isWritten: Bool)
  /// What the disk holds after a write.
  case disk(HardState, TraceHoldings)
}
