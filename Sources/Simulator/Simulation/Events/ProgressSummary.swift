import Raft

/// A copy of the leader's replication progress for one follower.
public struct ProgressSummary: Hashable, Sendable {
  /// The highest index at which the follower's log is known to match the leader's.
  public var match: LogIndex
  /// The next index to send.
  public var next: LogIndex
  public var state: ProgressState
  /// Whether replication to the follower is paused.
  public var isPaused: Bool

  init(_ progress: PeerProgress) {
    match = progress.match
    next = progress.next
    state = progress.state
    isPaused = progress.isPaused
  }
}
