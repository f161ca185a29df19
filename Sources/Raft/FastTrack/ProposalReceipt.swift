/// Describes how a node handled a proposal. Pass it to ``ProposalTracker`` to track the outcome.
public enum ProposalReceipt: Hashable, Sendable {
  /// The proposal was sent on the fast track. A ``FastOutcome`` with this content ID will report the result.
  case fast(ContentID)
  /// This node is the leader and appended the proposal. It succeeded if the entry committed at the index has the same content ID or,
  /// without the fast track, the same term.
  case appended(index: LogIndex, term: Term, content: ContentID)
  /// The proposal was forwarded to the leader. This node doesn't learn its index or content ID, so it can only be recognized by its
  /// payload.
  case forwarded(leader: NodeID)
  /// This node is the leader and rejected the configuration change, appending an empty entry instead.
  case replaced(ConfChangeRefusal)

  /// Returns the receipt of the proposal `count` positions later in the same batch.
  func advanced(by count: Int) -> ProposalReceipt {
    func next(_ content: ContentID) -> ContentID {
      content.isNone ? .none : ContentID(node: content.node, incarnation: content.incarnation, sequence: content.sequence + UInt64(count))
    }
    return switch self {
    case .fast(let content): .fast(next(content))
    case .appended(let index, let term, let content): .appended(index: index + LogIndex(count), term: term, content: next(content))
    case .forwarded, .replaced: self
    }
  }
}
