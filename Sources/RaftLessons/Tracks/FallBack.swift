/// Why a proposal did not commit on the fast track at its first index.
public struct FallBack: Hashable, Sendable {
  /// What it was.
  public enum Kind: Hashable, Sendable {
    /// The leader proposed: its append is the broadcast already.
    case leaderProposed
    /// The proposer's fast track was closed.
    case notOpenToProposer
    /// Another value got its index, and it was proposed again.
    case lostIndex
    /// Votes went to several values, so that none had a fast quorum.
    case splitVote
    /// Too few votes came: nodes are down, cut off, or messages were lost.
    case missingVotes
    /// The acknowledgements of a classic quorum were there before the last vote.
    case acknowledgedFirst
    /// The leader decided without a quorum of votes.
    case decidedAlone
    /// A new leader recovered it.
    case recovered
  }

  /// What it was.
  public var kind: Kind
  /// The reason in words, with its numbers.
  public var text: String
  /// The event that shows it.
  public var event: Int
}
