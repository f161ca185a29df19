import Raft

extension Decision {
  /// The copy of a reply that a proposer counts with this decision, if any.
  package var directCopy: (index: LogIndex, voter: NodeID, track: CommitTrack, count: QuorumCount)? {
    switch self {
    case .directAcknowledgementCounted(let index, let voter, let count): (index, voter, .classic, count)
    case .directVoteCounted(let index, let voter, let count): (index, voter, .fast, count)
    default: nil
    }
  }

  /// What a proposer commits with this decision, if anything.
  package var directCommit: (indexes: ClosedRange<LogIndex>, track: CommitTrack, count: QuorumCount)? {
    switch self {
    case .committedByAcknowledgements(let from, let to, let count): (from + 1...to, .classic, count)
    case .committedByVotes(let index, let count): (index...index, .fast, count)
    default: nil
    }
  }
}
