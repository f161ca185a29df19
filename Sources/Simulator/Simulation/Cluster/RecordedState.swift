import Raft

/// The replay state of a node that was loaded from a recording.
package struct RecordedState: Sendable {
  /// Whether the node's current state is known.
  package internal(set) var isKnown = false
  /// Whether the contents of the node's disk are known.
  var hasDisk = false
  /// Whether the node is still replaying its recording. The user's first input ends the replay, and the node is simulated from then on.
  var isFollowing = false
  /// The Raft `Config` that the real node was running with.
  var config: Config?
  /// Configuration changes that were handed to the application but not yet applied.
  var unappliedChanges: [Entry] = []
}
