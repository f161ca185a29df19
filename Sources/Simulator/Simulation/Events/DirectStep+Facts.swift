import Raft

extension Fact {
  /// The step of rule E6, E7 or E10 that this fact reports, if any.
  package var directStep: DirectStep? { if case .direct(_, let step) = self { step } else { nil } }
}

extension DirectStep {
  /// The copy that this step counts, if any.
  package var copy: (index: LogIndex, voter: NodeID, track: CommitTrack, count: QuorumCount)? {
    switch self {
    case .acknowledgementCounted(let index, let voter, let count): (index, voter, .classic, count)
    case .voteCounted(let index, let voter, let count): (index, voter, .fast, count)
    default: nil
    }
  }

  /// What this step commits, if anything.
  package var commit: (indexes: ClosedRange<LogIndex>, track: CommitTrack, count: QuorumCount)? {
    switch self {
    case .committedByAcknowledgements(let from, let to, let count): (from + 1...to, .classic, count)
    case .committedByVotes(let index, let count): (index...index, .fast, count)
    default: nil
    }
  }
}
