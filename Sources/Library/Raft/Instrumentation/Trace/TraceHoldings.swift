/// A summary of a node's log and self-approved entries, either in memory or on disk.
public struct TraceHoldings: Hashable, Sendable {
  /// The position of the last leader-approved entry.
  public var last: EntryPosition
  /// The last compacted index.
  public var compacted: LogIndex
  /// The highest index committed on either track (rule R15).
  public var frontier: LogIndex
  /// The self-approved entries, in index order.
  public var slots: [Entry]
}
