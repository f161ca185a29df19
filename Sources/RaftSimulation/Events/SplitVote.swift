import Raft

/// A term in which the votes are split so that no candidate can reach a quorum.
public struct SplitVote: Hashable, Sendable {
  /// One candidate's share of the votes.
  public struct Share: Hashable, Sendable {
    public var candidate: NodeID
    /// The votes for the candidate (including its own) and against it, for each half of the configuration.
    public var count: QuorumCount
  }

  public var term: Term
  /// The votes cast, sorted by candidate.
  public var shares: [Share]
}
