/// Why a proposal did not commit on the fast track at its original log index.
public struct FallBack: Hashable, Sendable {
  public enum Kind: Hashable, Sendable {
    /// The leader itself was the proposer. It doesn't use the fast track, because its append already goes to every node.
    case leaderProposed
    /// The proposer could not use the fast track, for example because it did not know the leader.
    case notOpenToProposer
    /// Another value won the index, so the proposal was retried at a later one or on the classic track.
    case lostIndex
    /// The votes were split among several values, and no value reached a fast quorum.
    case splitVote
    /// Too few votes arrived, because of crashes, partitions or message loss.
    case missingVotes
    /// The classic track committed the entry before enough votes for a fast quorum had arrived.
    case acknowledgedFirst
    /// The leader chose the value without waiting for a quorum of votes.
    case decidedAlone
    /// A new leader recovered the value from the entries that its voters reported during the election.
    case recovered
  }

  public var kind: Kind
  /// A description of the reason.
  public var text: String
  /// The event in which the fallback happened.
  public var event: Int
}
