import Raft

/// A term in which the votes are split so that no candidate can reach a quorum.
public struct SplitVote: Hashable, Sendable {
  /// One candidate's share of the votes.
  public struct Share: Hashable, Sendable {
    public var candidate: NodeID
    /// The votes for the candidate, including its own, and against it. Each half of a joint configuration is counted separately.
    public var count: QuorumCount
  }

  public var term: Term
  /// The votes that each candidate received, sorted by candidate ID.
  public var shares: [Share]
}
