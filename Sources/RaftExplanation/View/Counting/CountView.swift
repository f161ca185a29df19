import Raft
import RaftSimulation

/// The progress toward a quorum in an election, an append or a read.
///
/// The votes and thresholds come from the Raft core, separately for each half of a joint configuration.
public struct CountView: Hashable, Sendable {
  /// What the quorum decides.
  public enum Subject: Hashable, Sendable {
    /// Whether the node would win an election in the term (Raft thesis, section 9.6).
    case preVote(NodeID, Term)
    /// Whether the node becomes the leader of the term.
    case election(NodeID, Term)
    /// Whether a range of the leader's entries is committed. `tags` holds the first and last values.
    case entries(ClosedRange<LogIndex>, tags: [String])
    /// Whether the leader is still the leader, so that it can serve a read (Raft thesis, section 6.4).
    case read(ReadRequest)
  }

  /// The result so far.
  public enum Outcome: Hashable, Sendable {
    /// More responses are needed.
    case open
    /// A quorum has agreed.
    case reached
    /// The attempt failed for the given reason.
    case failed(String)
  }

  public var subject: Subject
  /// The event at which the count started or, if it has finished, was decided.
  public var event: Int
  /// The votes in each half of the configuration.
  public var count: QuorumCount
  /// Each voter's state, sorted by ID.
  public var ballots: [Ballot]
  public var outcome: Outcome
  /// The track on which the entries were first committed, if they are committed.
  public var track: CommitTrack?
  /// An extra explanation, such as why a quorum of acknowledgements hasn't committed the entries.
  public var note: String?
}

/// One voter's state in a count.
public struct Ballot: Hashable, Sendable {
  public enum State: Hashable, Sendable {
    case agrees
    /// The voter rejected the request, with the reason if it is known.
    case refuses(String?)
    /// The response is in flight.
    case answers(MessageNumber, agrees: Bool)
    /// The response is waiting for a write to the voter's slow disk.
    case writes
    /// The request is in flight.
    case asked(MessageNumber)
    /// No request or response is in flight, for the given reason.
    case silent(String)
  }

  public var voter: NodeID
  public var state: State
}
