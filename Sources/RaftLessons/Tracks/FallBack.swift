/// Why a proposal did not commit on the fast track at its first index.
public struct FallBack: Hashable, Sendable {
  public enum Kind: Hashable, Sendable {
    /// The leader proposed: its append is already a broadcast.
    case leaderProposed
    /// The proposer's fast track was closed.
    case notOpenToProposer
    /// Another value won its index, so it was proposed again.
    case lostIndex
    /// Votes went to several values, so that none had a fast quorum.
    case splitVote
    /// Too few votes arrived, because of crashes, partitions or message loss.
    case missingVotes
    /// A classic quorum acknowledged the entry before the last vote arrived.
    case acknowledgedFirst
    /// The leader decided without a quorum of votes.
    case decidedAlone
    /// A new leader recovered it.
    case recovered
  }

  public var kind: Kind
  /// A description of the reason.
  public var text: String
  /// The event in which the fallback happened.
  public var event: Int
}
