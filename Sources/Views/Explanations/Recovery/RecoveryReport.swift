import Raft
import Simulation

/// A summary of an election for display: which voters replied, what each reported at each index, and what the winner recovered (rules R9
/// and R10). All numbers come from the Raft core.
package struct RecoveryReport: Hashable, Sendable {
  package struct Grant: Hashable, Sendable {
    package var voter: NodeID
    /// The messages that carried the vote. Empty for the candidate's own vote.
    package var messages: [MessageNumber]
    /// The event in which the vote was counted.
    package var event: Int
    /// The number of entries that the voter reported beyond the end of the candidate's log.
    package var reportedCount: Int
    /// Whether the vote arrived after the election was decided, in which case the entries that it reports are ignored.
    package var isLate: Bool
    /// If false, ``event`` is only the event in which the campaign began.
    package var isEventKnown: Bool = true
  }

  package struct Refusal: Hashable, Sendable {
    package var voter: NodeID
    package var message: MessageNumber?
    /// The event in which the refusal was counted.
    package var event: Int
  }

  /// The kind of entry, if any, that a voter has at a log index.
  package enum Holding: Hashable, Sendable {
    case nothing
    /// A self-approved entry.
    case selfApproved
    /// An entry from the leader of an older term.
    case leaderApproved
  }

  /// What one voter reported at one index.
  package struct Report: Hashable, Sendable {
    package var index: LogIndex
    package var voter: NodeID
    package var holding: Holding
    /// A short label for the value. Nil if the voter has no entry at the index.
    package var tag: String?
    /// The entry's content ID, or ``ContentID/none`` if the voter has no entry at the index.
    package var content: ContentID
    package var term: Term
    /// The message that carried the report. Nil for the candidate's own report.
    package var message: MessageNumber?
    /// The event in which the report arrived.
    package var event: Int?
  }

  /// A value that was reported at an index, and the voters that reported it.
  package struct Candidate: Hashable, Sendable {
    package var tag: String
    package var content: ContentID
    /// The voters that reported the value, sorted by ID.
    package var voters: [NodeID]
  }

  /// The reports for one index beyond the end of the candidate's log, and the value chosen from them.
  package struct Slot: Hashable, Sendable {
    package var index: LogIndex
    /// One report from each voter whose vote was counted, sorted by ID.
    package var reports: [Report]
    /// The recovered value. While the election is running, this is the value that would be recovered if the candidate won now.
    package var choice: Candidate
    /// Whether a majority of the counted voters reported the chosen value. If so, the new leader must keep that value.
    package var isByMajority: Bool
    /// The term that the new leader gives the recovered entry.
    package var newTerm: Term
  }

  package var candidate: NodeID
  package var term: Term
  /// The event in which the campaign began.
  package var event: Int
  package var outcome: Election.Outcome
  /// Whether the fast track is enabled. If it is disabled, voters report no entries to the candidate.
  package var isFastPath: Bool
  /// The index and term of the candidate's last leader-approved entry.
  package var logEnd: EntryPosition
  /// The granted votes, in order of arrival.
  package var grants: [Grant]
  package var refusals: [Refusal]
  /// How many votes are needed to win. If ``isJoint``, this is the number needed from the new voters.
  package var quorum: Int
  /// Whether the candidate needs a majority of both the old and the new voters.
  package var isJoint: Bool = false
  /// How many of the counted voters must report the same value to form a majority.
  package var majority: Int
  /// The indexes at which at least one voter reported an entry, in ascending order.
  package var slots: [Slot]
  /// Entries that were reported after the election was decided and did not count (R10), ordered by index and voter.
  package var lateReports: [Report]
  /// The first index for which no voter reported an entry or, if ``needsMajority``, no value has a majority. Recovery ends there, and the
  /// new leader appends its no-op at that index.
  package var endIndex: LogIndex?
  /// Whether only values that a majority reports are recovered (rule E5).
  package var needsMajority: Bool = false
  package var headline: String

  package var grantCount: Int { grants.count { !$0.isLate } }
  package var isRunning: Bool { outcome == .running }
  package var wonByEvent: Int? { if case .won(let event) = outcome { event } else { nil } }
}
