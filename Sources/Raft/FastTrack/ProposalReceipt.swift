/// What a node has done with a proposal, and by what its outcome can be told. ``ProposalFollower`` does the telling.
public enum ProposalReceipt: Hashable, Sendable {
  /// It is on the fast track under this name. A ``FastOutcome`` with the name tells how it ends.
  case fast(ContentID)
  /// This node leads and has appended it. It is committed if the entry that is committed at the index has the name, or, where entries have no
  /// names, the term.
  case appended(index: LogIndex, term: Term, content: ContentID)
  /// It was passed on to the leader, who gives it an index and a name that this node does not hear of. It can be told by its payload only.
  case forwarded(leader: NodeID)
  /// It was a membership change that the leader, this node, does not want now. An empty entry takes its place.
  case replaced(ConfChangeRefusal)

  /// The receipt of the proposal so many places further on in a batch.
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
