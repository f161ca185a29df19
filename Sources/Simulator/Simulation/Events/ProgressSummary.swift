import Raft

/// A copy of the leader's replication progress for one follower.
package struct ProgressSummary: Hashable, Sendable {
  /// The highest index at which the follower's log is known to match the leader's.
  package var match: LogIndex
  /// The next index to send.
  package var next: LogIndex
  package var state: ProgressState
  /// Whether replication to the follower is paused.
  package var isPaused: Bool

  init(_ progress: PeerProgress) {
    match = progress.match
    next = progress.next
    state = progress.state
    isPaused = progress.isPaused
  }
}
