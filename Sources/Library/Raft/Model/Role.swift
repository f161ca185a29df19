/// The role of a node in its term (Raft thesis, figure 3.3; the pre-candidate is from section 9.6).
public enum Role: UInt8, Hashable, Sendable, CaseIterable {
  /// Responds to candidates and leaders.
  case follower
  /// Requests votes to become the leader of its term.
  case candidate
  /// Appends entries and replicates them to followers.
  case leader
  /// Checks whether it could win an election before incrementing its term.
  case preCandidate
}
