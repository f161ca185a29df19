/// The outcome of a proposal.
public enum ProposalOutcome: Hashable, Sendable {
  /// The proposal was committed at this index. This node may not have applied it yet.
  case committed(LogIndex)
  /// The proposal will never commit: a different entry was committed in its place, or its time ran out before there was a leader.
  case lost
  /// The outcome could not be determined, or the wait for it timed out. The proposal may have committed, or may still commit later. Retry
  /// only if the state machine detects duplicates (rule L2).
  case unknown
}
