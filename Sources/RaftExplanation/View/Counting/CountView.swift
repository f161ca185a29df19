import Raft
import RaftSimulation

/// Something that voters decide by their number, as far as it has come: an election, the acknowledgements of entries, a read's round.
///
/// All numbers are the core's: who agrees, how many have to, half by half of a joint configuration.
public struct CountView: Hashable, Sendable {
  /// What is decided.
  public enum Subject: Hashable, Sendable {
    /// Whether the node would win an election in the term (Raft thesis, section 9.6).
    case preVote(NodeID, Term)
    /// Whether the node leads in the term.
    case election(NodeID, Term)
    /// Whether entries of the leader's log are committed, and the values of the first and the last.
    case entries(ClosedRange<LogIndex>, tags: [String])
    /// Whether the leader still leads, so that a read may be answered (Raft thesis, section 6.4).
    case read(ReadRequest)
  }

  /// How far it has come.
  public enum Outcome: Hashable, Sendable {
    /// Answers are awaited.
    case open
    /// Enough have agreed.
    case reached
    /// It has come to nothing, for this reason.
    case failed(String)
  }

  /// What is decided.
  public var subject: Subject
  /// The event that began it.
  public var event: Int
  /// Who agrees, half by half.
  public var count: QuorumCount
  /// Where each voter stands, ascending.
  public var ballots: [Ballot]
  /// How far it has come.
  public var outcome: Outcome
  /// On which track the entries were committed first, once they are.
  public var track: CommitTrack?
  /// What else has to be known, such as why enough acknowledgements commit nothing yet.
  public var note: String?
}

/// Where a voter stands.
public struct Ballot: Hashable, Sendable {
  /// Where a voter can stand.
  public enum State: Hashable, Sendable {
    /// It agrees.
    case agrees
    /// It refuses, for this reason, if the run knows it.
    case refuses(String?)
    /// Its answer is on its way in a message.
    case answers(MessageNumber, agrees: Bool)
    /// Its answer waits until a write has reached its slow disk.
    case writes
    /// It is being asked by a message.
    case asked(MessageNumber)
    /// Nothing is on its way, for this reason.
    case silent(String)
  }

  /// The voter.
  public var voter: NodeID
  /// Where it stands.
  public var state: State
}
