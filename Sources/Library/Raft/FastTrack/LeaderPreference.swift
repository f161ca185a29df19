/// Why a follower sends a proposal through the leader, although the fast track is open to it.
package enum LeaderPreference {
  /// The proposal would target an index above the node's stale entries, and the leader would have to fill the gap with no-ops (rule E5).
  case staleEntries
  /// The node is no longer a member, so its log is probably behind (rule E3).
  case removed
  /// A rejection has reported entries beyond the end of the node's log (rule E3).
  case behind
  /// The node has missed two heartbeats, so its log is probably behind (rule E3).
  case missedHeartbeats
  /// Without the leader's offer to move the loser, a collision would take longer than classic Raft (rule E10.3).
  case noMoveOffer
}
