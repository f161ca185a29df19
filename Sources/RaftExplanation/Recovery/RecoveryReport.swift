import Raft
import RaftSimulation

/// An election as the screen shows it: who replied, what each voter reported at each index, and what was recovered (R9 and R10). All
/// numbers come from the core.
public struct RecoveryReport: Hashable, Sendable {
  public struct Grant: Hashable, Sendable {
    public var voter: NodeID
    /// The messages that carried the grant. Empty for the candidate's own.
    public var messages: [MessageNumber]
    /// The event in which it was counted.
    public var event: Int
    /// How many entries it reported above the candidate's log.
    public var reportedCount: Int
    /// Whether it arrived after the election was decided, in which case its report is ignored.
    public var isLate: Bool
  }

  public struct Refusal: Hashable, Sendable {
    public var voter: NodeID
    public var message: MessageNumber?
    /// The event in which it was counted.
    public var event: Int
  }

  /// What a voter has at an index.
  public enum Holding: Hashable, Sendable {
    case nothing
    /// A self-approved entry, in a slot.
    case selfApproved
    /// An entry from the leader of an older term.
    case leaderApproved
  }

  /// What one voter reported at one index.
  public struct Report: Hashable, Sendable {
    public var index: LogIndex
    public var voter: NodeID
    public var holding: Holding
    /// The short form of the value. Nil if the voter has nothing.
    public var tag: String?
    /// ``ContentID/none`` if the voter has nothing.
    public var content: ContentID
    public var term: Term
    /// The message that carried the report. Nil for the candidate's own.
    public var message: MessageNumber?
    /// The event in which it arrived.
    public var event: Int?
  }

  /// The supporters of one value at one index.
  public struct Candidate: Hashable, Sendable {
    public var tag: String
    public var content: ContentID
    /// The voters that reported it, ascending.
    public var voters: [NodeID]
  }

  /// One index above the candidate's log.
  public struct Slot: Hashable, Sendable {
    public var index: LogIndex
    /// One for each voter whose grant counts, ascending.
    public var reports: [Report]
    /// The value that was recovered or, during the election, that would be recovered if it were won now.
    public var choice: Candidate
    /// Whether a majority reported it, so that it must be kept.
    public var isByMajority: Bool
    /// The term that the entry gets.
    public var newTerm: Term
  }

  public var candidate: NodeID
  public var term: Term
  /// The event in which the campaign began.
  public var event: Int
  public var outcome: Election.Outcome
  /// Voters report entries only if the cluster has the fast track.
  public var isFastPath: Bool
  /// Where the candidate's leader-approved log ended.
  public var logEnd: EntryPosition
  /// In order of arrival.
  public var grants: [Grant]
  public var refusals: [Refusal]
  /// How many votes are needed to win.
  public var quorum: Int
  /// How many of the reports are a strict majority.
  public var majority: Int
  /// The indexes at which something was reported, ascending.
  public var slots: [Slot]
  /// Entries that were reported after the election was decided and did not count (R10), ordered by index and voter.
  public var lateReports: [Report]
  /// The first index without reports, where recovery ends and the new leader's no-op goes.
  public var endIndex: LogIndex?
  public var headline: String

  public var grantCount: Int { grants.count { !$0.isLate } }
  public var isRunning: Bool { outcome == .running }
  public var wonByEvent: Int? { if case .won(let event) = outcome { event } else { nil } }
}
