import Raft

/// An election from the candidate's point of view: the vote responses and, if it won, the values it recovered (rules R9 and R10).
public struct Election: Hashable, Sendable {
  public enum Outcome: Hashable, Sendable {
    /// The candidate is waiting for responses.
    case running
    /// The candidate became leader in this event.
    case won(event: Int)
    /// The campaign ended unsuccessfully in this event.
    case lost(event: Int, reason: LossReason)
  }

  /// Why a candidate lost.
  public enum LossReason: Hashable, Sendable {
    /// The candidate saw a higher term.
    case higherTerm(Term)
    /// Another node won the term.
    case otherLeader(NodeID)
    /// A quorum rejected the candidate.
    case refused
    /// The candidate started a new campaign.
    case campaignedAgain
    case crashed
  }

  /// A vote response received by the candidate.
  public struct Answer: Hashable, Sendable {
    public var voter: NodeID
    /// The message, or nil for the candidate's own vote.
    public var message: MessageNumber?
    /// The event in which the response arrived.
    public var event: Int
    /// Whether the response is a grant, or one part of a grant split across messages.
    public var isGrant: Bool
    /// The entries reported by the voter (rule R9).
    public var entries: [Entry]
    /// Whether the response arrived after the election was decided and was therefore ignored (rule R10).
    public var isLate: Bool

    /// The indexes of the reported entries.
    public var indexes: [LogIndex] { entries.map(\.index) }
  }

  /// A value recovered by the winner, as recorded by its Raft core.
  public struct Recovery: Hashable, Sendable {
    public var index: LogIndex
    public var content: ContentID
    /// The reports from the voters whose grants were counted.
    public var reports: [HintReport]
    /// Whether a strict majority of those voters reported the value.
    public var isByMajority: Bool

    package init(index: LogIndex, content: ContentID, reports: [HintReport], isByMajority: Bool) {
      self.index = index
      self.content = content
      self.reports = reports
      self.isByMajority = isByMajority
    }
  }

  /// Why a voter rejected the candidate.
  public struct RefusalReason: Hashable, Sendable {
    public var voter: NodeID
    public var reason: VoteRefusal
  }

  public var candidate: NodeID
  public var term: Term
  /// The event in which the campaign began.
  public var event: Int
  /// The end of the candidate's leader-approved log.
  public var logEnd: EntryPosition
  /// The responses, in order of arrival.
  public var answers: [Answer] = []
  /// The voters whose grants were counted, in that order.
  public var grants: [NodeID] = []
  /// The voters whose rejections were counted.
  public var refusals: [NodeID] = []
  /// The reasons recorded by the rejecting voters, in order of rejection.
  public var refusalReasons: [RefusalReason] = []
  /// The candidate's tally after the last counted response, for each half of the configuration.
  public var count: QuorumCount?
  /// The number of grants needed to win, as computed by the Raft core.
  public var quorum = 0
  /// The values recovered by the winner, sorted by index.
  public var recoveries: [Recovery] = []
  /// The first index for which no voter reported an entry, once known. The winner's no-op goes there.
  public var endIndex: LogIndex?
  public var outcome = Outcome.running
  /// Whether the election was started by a leadership transfer, which bypasses leases.
  public var isTransfer = false
  /// The voters that granted their vote after restarting and before hearing from a leader, and so had forgotten any lease.
  public var forgetfulVoters: [NodeID] = []

  public var isRunning: Bool { outcome == .running }

  /// Returns the response that carried the voter's report for `index`, or the voter's first grant if it reported nothing there.
  public func source(of voter: NodeID, at index: LogIndex) -> Answer? {
    let grants = answers.filter { $0.voter == voter && $0.isGrant && !$0.isLate }
    return grants.first { $0.indexes.contains(index) } ?? grants.first
  }
}
