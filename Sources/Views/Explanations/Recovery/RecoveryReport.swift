import Raft
import RaftSimulation

/// A summary of an election for display: which voters replied, what each reported at each index, and what the winner recovered (rules R9
/// and R10). All numbers come from the Raft core.
public struct RecoveryReport: Hashable, Sendable {
  public struct Grant: Hashable, Sendable {
    public var voter: NodeID
    /// The messages that carried the vote. Empty for the candidate's own vote.
    public var messages: [MessageNumber]
    /// The event in which the vote was counted.
    public var event: Int
    /// The number of entries that the voter reported beyond the end of the candidate's log.
    public var reportedCount: Int
    /// Whether the vote arrived after the election was decided, in which case the entries that it reports are ignored.
    public var isLate: Bool
    /// If false, ``event`` is only the event in which the campaign began.
    public var isEventKnown: Bool = true
  }

  public struct Refusal: Hashable, Sendable {
    public var voter: NodeID
    public var message: MessageNumber?
    /// The event in which the refusal was counted.
    public var event: Int
  }

  /// The kind of entry, if any, that a voter has at a log index.
  public enum Holding: Hashable, Sendable {
    case nothing
    /// A self-approved entry.
    case selfApproved
    /// An entry from the leader of an older term.
    case leaderApproved
  }

  /// What one voter reported at one index.
  public struct Report: Hashable, Sendable {
    public var index: LogIndex
    public var voter: NodeID
    public var holding: Holding
    /// A short label for the value. Nil if the voter has no entry at the index.
    public var tag: String?
    /// The entry's content ID, or ``ContentID/none`` if the voter has no entry at the index.
    public var content: ContentID
    public var term: Term
    /// The message that carried the report. Nil for the candidate's own report.
    public var message: MessageNumber?
    /// The event in which the report arrived.
    public var event: Int?
  }

  /// A value that was reported at an index, and the voters that reported it.
  public struct Candidate: Hashable, Sendable {
    public var tag: String
    public var content: ContentID
    /// The voters that reported the value, sorted by ID.
    public var voters: [NodeID]
  }

  /// The reports for one index beyond the end of the candidate's log, and the value chosen from them.
  public struct Slot: Hashable, Sendable {
    public var index: LogIndex
    /// One report from each voter whose vote was counted, sorted by ID.
    public var reports: [Report]
    /// The recovered value. While the election is running, this is the value that would be recovered if the candidate won now.
    public var choice: Candidate
    /// Whether a majority of the counted voters reported the chosen value. If so, the new leader must keep that value.
    public var isByMajority: Bool
    /// The term that the new leader gives the recovered entry.
    public var newTerm: Term
  }

  public var candidate: NodeID
  public var term: Term
  /// The event in which the campaign began.
  public var event: Int
  public var outcome: Election.Outcome
  /// Whether the fast track is enabled. If it is disabled, voters report no entries to the candidate.
  public var isFastPath: Bool
  /// The index and term of the candidate's last leader-approved entry.
  public var logEnd: EntryPosition
  /// The granted votes, in order of arrival.
  public var grants: [Grant]
  public var refusals: [Refusal]
  /// How many votes are needed to win. If ``isJoint``, this is the number needed from the new voters.
  public var quorum: Int
  /// Whether the candidate needs a majority of both the old and the new voters.
  public var isJoint: Bool = false
  /// How many of the counted voters must report the same value to form a majority.
  public var majority: Int
  /// The indexes at which at least one voter reported an entry, in ascending order.
  public var slots: [Slot]
  /// Entries that were reported after the election was decided and did not count (R10), ordered by index and voter.
  public var lateReports: [Report]
  /// The first index for which no voter reported an entry or, if ``needsMajority``, no value has a majority. Recovery ends there, and the
  /// new leader appends its no-op at that index.
  public var endIndex: LogIndex?
  /// Whether only values that a majority reports are recovered (rule E5).
  public var needsMajority: Bool = false
  public var headline: String

  public var grantCount: Int { grants.count { !$0.isLate } }
  public var isRunning: Bool { outcome == .running }
  public var wonByEvent: Int? { if case .won(let event) = outcome { event } else { nil } }
}
