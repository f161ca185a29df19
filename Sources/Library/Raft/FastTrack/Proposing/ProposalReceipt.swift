/// Describes how a node handled a proposal. Pass it to ``ProposalTracker`` to track the outcome.
public enum ProposalReceipt: Hashable, Sendable {
  /// The proposal was sent on the fast track. A ``FastOutcome`` or a ``FastHandover`` with this content ID will follow.
  case fast(ContentID)
  /// This node is the leader and appended the proposal. The proposal succeeds if the entry that commits at `index` has this content ID.
  /// With the fast track disabled, compare the term instead.
  case appended(index: LogIndex, term: Term, content: ContentID)
  /// The proposal was forwarded to the leader. ``ProposalTracker`` recognizes its entry by `number`.
  case forwarded(leader: NodeID, number: UInt64? = nil)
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
    case .forwarded(let leader, let number): .forwarded(leader: leader, number: number.map { $0 &+ UInt64(count) })
    case .replaced: self
    }
  }
}
