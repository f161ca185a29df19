/// What a node holds beside its hard state, in memory or on its disk.
public struct TraceHoldings: Hashable, Sendable {
  /// Where the leader-approved log ends.
  public var last: EntryPosition
  /// Up to which index the log is only left as a snapshot.
  public var compacted: LogIndex
  /// Up to which index the values are committed, on either track (rule R15).
  public var frontier: LogIndex
  /// The self-approved entries, ascending by index.
  public var slots: [Entry]
}
