import Raft
import RaftSimulation

/// The leader's tally of the votes for one index, plus the votes still in flight.
public struct TallyView: Hashable, Sendable {
  /// A proposed value and its votes.
  public struct Candidate: Hashable, Sendable {
    /// A short label for the value.
    public var tag: String
    public var content: ContentID
    /// The voters whose votes have been counted, sorted by ID.
    public var voters: [NodeID]
    /// The votes for this value that are in flight and would count on arrival.
    public var incoming: [VoteOnTheWay]
  }

  /// A vote in flight.
  public struct VoteOnTheWay: Hashable, Sendable {
    public var voter: NodeID
    /// The message that carries the vote.
    public var message: MessageNumber
  }

  /// A voter whose vote has not been counted and is not in flight.
  public struct SilentVoter: Hashable, Sendable {
    public var node: NodeID
    /// Why the vote is missing, such as `down`, `link cut` or `proposal not received`.
    public var reason: String
  }

  public var index: LogIndex
  /// The values, most votes first.
  public var candidates: [Candidate]
  /// The value that the leader has chosen, if any.
  public var decidedTag: String?
  /// The total number of voters.
  public var voterCount: Int
  /// The number of votes counted.
  public var voteCount: Int
  /// The number of votes that the leader needs to choose a value.
  public var classicQuorum: Int
  /// The number of votes for one value that commit it on the fast track.
  public var fastQuorum: Int
  /// The voters whose votes are missing.
  public var silent: [SilentVoter]

  /// How many more votes the leading value needs to commit on the fast track.
  public var votesShortToCommitFast: Int { max(0, fastQuorum - (candidates.first?.voters.count ?? 0)) }
}
