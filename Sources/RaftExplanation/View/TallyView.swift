import Raft
import RaftSimulation

/// The leader's tally of the votes for one index, plus the votes still in flight.
struct TallyView: Hashable, Sendable {
  /// A proposed value and its votes.
  struct Candidate: Hashable, Sendable {
    /// A short label for the value.
    var tag: String
    var content: ContentID
    /// The voters whose votes have been counted, sorted by ID.
    var voters: [NodeID]
    /// The votes for this value that are in flight and would count on arrival.
    var incoming: [VoteInFlight]
  }

  /// A vote in flight.
  struct VoteInFlight: Hashable, Sendable {
    var voter: NodeID
    /// The message that carries the vote.
    var message: MessageNumber
  }

  var index: LogIndex
  /// The values, most votes first.
  var candidates: [Candidate]
  /// The value that the leader has chosen, if any.
  var decidedTag: String?
  /// The total number of voters.
  var voterCount: Int
  /// The number of votes counted.
  var voteCount: Int
  /// The number of votes that the leader needs to choose a value.
  var classicQuorum: Int
  /// The number of votes for one value that commit it on the fast track.
  var fastQuorum: Int
  /// The voters whose votes are neither counted nor in flight.
  var silent: [NodeID]

  /// How many more votes the leading value needs to commit on the fast track.
  var votesShortToCommitFast: Int { max(0, fastQuorum - (candidates.first?.voters.count ?? 0)) }
}
