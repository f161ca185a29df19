/// The track on which an index was first committed.
package enum CommitTrack: UInt8, Hashable, Sendable, CaseIterable {
  /// Committed by a fast quorum of votes (rule R5).
  case fast
  /// Committed by a classic quorum of acknowledgements (rule R6).
  case classic
}
