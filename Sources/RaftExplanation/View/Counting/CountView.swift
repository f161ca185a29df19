import Raft
import RaftSimulation

/// The progress toward a quorum in an election, an append or a read.
///
/// The votes and thresholds come from the Raft core, separately for each half of a joint configuration.
struct CountView: Hashable, Sendable {
  /// What the quorum decides.
  enum Subject: Hashable, Sendable {
    /// A quorum grants the node its pre-votes for the term (Raft thesis, section 9.6).
    case preVote(NodeID, Term)
    /// A quorum elects the node as the leader of the term.
    case election(NodeID, Term)
    /// A quorum commits a range of the leader's entries by acknowledging them.
    case entries(ClosedRange<LogIndex>)
    /// A quorum confirms that the leader still leads, so that it can serve a read (Raft thesis, section 6.4).
    case read(ReadRequest)
  }

  /// The result so far.
  enum Outcome: Hashable, Sendable {
    /// More responses are needed.
    case open
    /// A quorum has agreed.
    case reached
    /// The attempt failed for the given reason.
    case failed(String)
  }

  var subject: Subject
  /// The event in which counting started or, if counting has finished, the event that decided the outcome.
  var event: Int
  /// The votes in each half of the configuration.
  var count: QuorumCount
  /// Each voter's state, sorted by ID.
  var ballots: [Ballot]
  var outcome: Outcome
  /// An extra explanation, such as why a quorum of acknowledgements hasn't committed the entries.
  var note: String?
}

/// Whether one voter has responded to a request that needs a quorum, and how.
struct Ballot: Hashable, Sendable {
  enum State: Hashable, Sendable {
    case agrees
    case refuses
    /// The voter has agreed, but its reply is still in flight.
    case agreementInFlight
    /// The voter has refused, but its reply is still in flight.
    case refusalInFlight
    case noReply
  }

  var voter: NodeID
  var state: State
}
