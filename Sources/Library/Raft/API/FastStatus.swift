/// The fast-track status of a node.
public struct FastStatus: Hashable, Sendable {
  /// A local proposal whose outcome is not yet known.
  public struct Pending: Hashable, Sendable {
    /// The proposal's content ID.
    public var content: ContentID
    /// The index that the proposal currently targets, or 0 while it waits to be retried or handed over. A proposal never targets two
    /// indexes at once.
    public var index: LogIndex
    /// The number of indexes the proposal has targeted, including the current one.
    public var attempt: Int
  }

  /// Why the fast track is closed, or nil if it is open. It is only ever open on the leader.
  public var closedReason: FastTrackClosedReason?
  /// The fast commit index: the highest index known to be committed by a fast quorum (rule R15).
  public var fast: LogIndex
  /// The self-approved entries (those that the node holds beyond the end of its log, without a leader's approval), in index order.
  public var slots: [Entry]
  /// The leader's vote tallies for uncommitted indexes, decided or not, in index order.
  public var tallies: [FastTally]
  /// This node's own proposals in flight.
  public var pending: [Pending]
  /// The index of the no-op that this leader appended when it was elected, or 0 if there is none.
  public var noop: LogIndex
  /// The index of the barrier (the no-op that the leader appends after applying a configuration change), or 0 if there is none.
  public var barrier: LogIndex
  /// The number of times the node has been started from this storage.
  public var incarnation: UInt64
}
