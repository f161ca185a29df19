/// How a proposal ended.
public enum ProposalOutcome: Hashable, Sendable {
  /// It is committed at the index, and handed out to be applied.
  case committed(LogIndex)
  /// Another entry was committed in its place. It will never be.
  case lost
  /// It cannot be told, or not in time: it may be committed, and it may still be later. Whoever proposes it again relies on the state machine
  /// to notice that it comes twice (rule L2).
  case unknown
}
