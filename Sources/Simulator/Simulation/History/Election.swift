import Raft

/// An election from the candidate's point of view: the vote responses and, if it won, the values it recovered (rules R9 and R10).
package struct Election: Hashable, Sendable {
  package enum Outcome: Hashable, Sendable {
    /// The candidate is waiting for responses.
    case running
    /// The candidate became leader in the event with this number.
    case won(event: Int)
    /// The candidate lost, or gave up its campaign, in the event with this number.
    case lost(event: Int, reason: LossReason)
  }

  /// Why a candidate lost.
  package enum LossReason: Hashable, Sendable {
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
  package struct Answer: Hashable, Sendable {
    package var voter: NodeID
    /// The number of the response message, or nil for the candidate's own vote.
    package var message: MessageNumber?
    /// The number of the event in which the response arrived.
    package var event: Int
    /// Whether the response grants the vote. A grant can be split across several messages, and this is true for each of them.
    package var isGrant: Bool
    /// The self-approved entries that the voter reported with its vote. The winner uses them to recover fast-committed values (rule R9).
    package var entries: [Entry]
    /// Whether the response arrived after the election was decided and was therefore ignored (rule R10).
    package var isLate: Bool

    /// The indexes of the reported entries.
    package var indexes: [LogIndex] { entries.map { $0.index } }
  }

  /// A value that the new leader recovered from the entries in its vote responses, because the value may have been committed on the fast
  /// track.
  package struct Recovery: Hashable, Sendable {
    package var index: LogIndex
    package var content: ContentID
    /// What each node that voted for the new leader reported for this index, excluding late responses.
    package var reports: [HintReport]
    /// Whether the value was reported by a strict majority of the nodes whose votes elected the leader.
    package var isByMajority: Bool

    package init(index: LogIndex, content: ContentID, reports: [HintReport], isByMajority: Bool) {
      self.index = index
      self.content = content
      self.reports = reports
      self.isByMajority = isByMajority
    }
  }

  /// Why a voter rejected the candidate.
  package struct RefusalReason: Hashable, Sendable {
    package var voter: NodeID
    package var reason: VoteRefusal
  }

  package var candidate: NodeID
  package var term: Term
  /// The number of the event in which the campaign began.
  package var event: Int
  /// The index and term of the candidate's last leader-approved entry.
  package var logEnd: EntryPosition
  /// The responses, in order of arrival.
  package var answers: [Answer] = []
  /// The nodes that voted for the candidate, in the order in which their votes were counted.
  package var grants: [NodeID] = []
  /// The voters whose rejections were counted.
  package var refusals: [NodeID] = []
  /// The reasons recorded by the rejecting voters, in order of rejection.
  package var refusalReasons: [RefusalReason] = []
  /// The candidate's tally after the last counted response. Each half of a joint configuration is counted separately.
  package var count: QuorumCount?
  /// The number of votes needed to win, as computed by the Raft core.
  package var quorum = 0
  /// The values recovered by the winner, sorted by index.
  package var recoveries: [Recovery] = []
  /// The first index for which no vote response reported an entry. The winner appends its no-op at this index. Nil until known.
  package var endIndex: LogIndex?
  package var outcome = Outcome.running
  /// Whether the election was started by a leadership transfer. Voters answer such a campaign even during the current leader's lease.
  package var isTransfer = false
  /// The nodes that voted for the candidate after restarting and before hearing from a leader. The restart made them forget the previous
  /// leader, so that leader's lease did not stop them from voting.
  package var forgetfulVoters: [NodeID] = []

  package var isRunning: Bool { outcome == .running }

  /// Returns the vote response in which `voter` reported its entry at `index`. If the voter reported no entry there, returns the first
  /// response in which the voter granted its vote.
  package func source(of voter: NodeID, at index: LogIndex) -> Answer? {
    let grants = answers.filter { $0.voter == voter && $0.isGrant && !$0.isLate }
    return grants.first { $0.indexes.contains(index) } ?? grants.first
  }
}
