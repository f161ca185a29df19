import Raft

/// A term in which the votes are split so that no candidate can reach a quorum.
package struct SplitVote: Hashable, Sendable {
  /// One candidate's share of the votes.
  package struct Share: Hashable, Sendable {
    package var candidate: NodeID
    /// The votes for the candidate, including its own, and against it. Each half of a joint configuration is counted separately.
    package var count: QuorumCount
  }

  package var term: Term
  /// The votes that each candidate received, sorted by candidate ID.
  package var shares: [Share]
  /// The voters that could still decide the term, but are down or cut off.
  package var absentVoters: [NodeID] = []
}
