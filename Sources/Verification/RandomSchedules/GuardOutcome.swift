import Raft
import Simulation

/// The result of one of the Raft core's protocol checks, such as granting or refusing a vote. This is the most important coverage measure
/// for random schedules, because a missing check can only be detected in a run where it would have made a difference.
package enum GuardOutcome: Int, Hashable, Sendable, CaseIterable {
  // Elections.
  case voteGranted
  case preVoteGranted
  /// A vote was rejected because the node had already voted for another candidate in this term.
  case voteAlreadyCast
  /// A vote was rejected because the node already has a leader in this term.
  case voteLeaderKnown
  /// A vote was rejected because the candidate's log is not up to date (rule R8).
  case voteLogOlder
  /// A vote was rejected because the candidate's log ends before the voter's last compacted index (rule R12).
  case voteBelowCompacted
  /// A vote was rejected because the leader's lease has not expired.
  case voteDuringLease
  /// A pre-vote was rejected because its term is stale.
  case voteTermOlder
  /// A leader stepped down because it had not heard from a quorum.
  case quorumLost
  // Recovery.
  /// A new leader recovered a value that was reported by a majority of the nodes that voted for it (rule R10).
  case recoveredByMajority
  /// A new leader recovered a value that was reported by at most half of the nodes that elected the leader (rule R10).
  case recoveredWithoutMajority
  // Replication.
  /// An append was accepted.
  case appendTaken
  /// An append was rejected because the preceding entry did not match.
  case appendRefused
  /// Conflicting entries were truncated.
  case entriesCut
  /// An entry that was truncated from the log was kept as a self-approved entry (rule R7).
  case entryDemoted
  /// A quorum of acknowledgements committed an entry (rule R6).
  case committedClassic
  /// A quorum of fast votes committed an entry (rule R5).
  case committedFast
  /// A node accepted a snapshot that matched its log.
  case snapshotMatching
  /// A node accepted a snapshot that did not match its log (rule R15).
  case snapshotRebased
  // The fast track.
  /// A node stored a fast proposal as a self-approved entry (rule R2).
  case slotFilled
  /// A node received a fast proposal for an index at which it already held a self-approved entry (rule R2).
  case slotTaken
  /// A fast proposal was rejected because the receiver's log already has an entry at its index.
  case slotCovered
  /// A fast proposal was rejected because the receiver's log is not known to match the leader's (rule R2).
  case slotGateClosed
  /// A fast proposal was rejected because its index was too far beyond the end of the log (rule L5).
  case slotBeyondWindow
  /// A proposal used the classic track because the proposer's log is not known to match the leader's (rule R2).
  case classicGateClosed
  /// A proposal used the classic track because the limit on outstanding fast proposals was reached (rule L5).
  case classicWindowFull
  /// A leader counted a fast vote.
  case fastVoteCounted
  /// A leader ignored a fast vote from a non-voter (rule R14.6).
  case fastVoteFromNonVoter
  /// A leader ignored a duplicate fast vote.
  case fastVoteRepeated
  /// A leader ignored a fast vote because its index is already committed or is too far beyond the end of the log.
  case fastVoteOutOfRange
  /// A leader chose the value for an index after a quorum had voted (rule R4).
  case decidedByQuorum
  /// A leader chose the value for an index without a quorum of votes, after a timeout (rule L3).
  case decidedOverdue
  /// A leader chose the value for an index without a quorum of votes, so that it could append a classic entry after it (rule L3).
  case decidedForClassic
  /// A leader chose the value for an index without a quorum of votes, because the fast track was closed (rule R14.2).
  case decidedWhileClosed
  /// A leader's fast track opened, which allows it to commit by fast votes.
  case trackOpened
  /// A leader's fast track closed because of an unapplied membership change (rule R14.2).
  case trackClosed
  // Membership changes and reads.
  case confChangeApplied
  /// A membership change was rejected (rule R14.1).
  case confChangeRefused
  /// A read was assigned a read index.
  case readIndexed
  /// A read had to wait for the leader's no-op to commit (rule R16).
  case readPostponed

  /// A short description of the outcome, for coverage reports.
  package var name: String {
    switch self {
    case .voteGranted: "votes granted"
    case .preVoteGranted: "pre-votes granted"
    case .voteAlreadyCast: "votes refused: already voted"
    case .voteLeaderKnown: "votes refused: a leader is known"
    case .voteLogOlder: "votes refused: the candidate's log is outdated"
    case .voteBelowCompacted: "votes refused: the log ends below the compacted index"
    case .voteDuringLease: "votes refused: the leader's lease has not expired"
    case .voteTermOlder: "pre-votes refused: the candidate's term is stale"
    case .quorumLost: "leaders that stepped down without a quorum"
    case .recoveredByMajority: "values recovered: by a majority"
    case .recoveredWithoutMajority: "values recovered: without a majority"
    case .appendTaken: "appends accepted"
    case .appendRefused: "appends rejected: log mismatch"
    case .entriesCut: "logs truncated by a leader"
    case .entryDemoted: "truncated entries moved to a slot"
    case .committedClassic: "commits by acknowledgements"
    case .committedFast: "commits by fast votes"
    case .snapshotMatching: "snapshots received: the log matches"
    case .snapshotRebased: "snapshots received: the log is replaced"
    case .slotFilled: "slots filled"
    case .slotTaken: "slots already occupied"
    case .slotCovered: "proposals refused: the index is already in the log"
    case .slotGateClosed: "proposals refused: the log is behind the leader's term"
    case .slotBeyondWindow: "proposals refused: beyond the window"
    case .classicGateClosed: "classic proposals: the log is behind the leader's term"
    case .classicWindowFull: "classic proposals: the window is full"
    case .fastVoteCounted: "fast votes counted"
    case .fastVoteFromNonVoter: "fast votes ignored: not from a voter"
    case .fastVoteRepeated: "fast votes ignored: repeated"
    case .fastVoteOutOfRange: "fast votes ignored: settled or beyond the window"
    case .decidedByQuorum: "indexes decided: by a quorum of votes"
    case .decidedOverdue: "indexes decided: overdue"
    case .decidedForClassic: "indexes decided: a classic entry follows"
    case .decidedWhileClosed: "indexes decided: the fast track is closed"
    case .trackOpened: "fast tracks opened"
    case .trackClosed: "fast tracks closed: a membership change is pending"
    case .confChangeApplied: "membership changes applied"
    case .confChangeRefused: "membership changes refused"
    case .readIndexed: "read indexes assigned"
    case .readPostponed: "reads postponed"
    }
  }
}

extension GuardOutcome {
  /// Creates the outcome that corresponds to a recorded decision. Returns nil if there is none.
  init?(_ decision: Decision) {
    switch decision {
    case .voteGranted(_, _, let isPreVote, _, _, _): self = isPreVote ? .preVoteGranted : .voteGranted
    case .voteRefused(_, _, _, let reason, _, _): self.init(reason)
    case .quorumLost: self = .quorumLost
    case .recovered(_, _, _, _, let isByMajority): self = isByMajority ? .recoveredByMajority : .recoveredWithoutMajority
    case .appendAccepted: self = .appendTaken
    case .appendRejected: self = .appendRefused
    case .entriesCut: self = .entriesCut
    case .demoted: self = .entryDemoted
    case .committedClassic: self = .committedClassic
    case .committedFast: self = .committedFast
    case .snapshotRestored(_, let isRebased): self = isRebased ? .snapshotRebased : .snapshotMatching
    case .confChangeApplied: self = .confChangeApplied
    case .confChangeRefused: self = .confChangeRefused
    case .readIndexed: self = .readIndexed
    case .readPostponed: self = .readPostponed
    default: self.init(fastTrack: decision)
    }
  }

  private init?(fastTrack decision: Decision) {
    switch decision {
    case .slotFilled: self = .slotFilled
    case .slotTaken: self = .slotTaken
    case .slotRefused(_, _, .covered): self = .slotCovered
    case .slotRefused(_, _, .gateClosed): self = .slotGateClosed
    case .slotRefused(_, _, .beyondWindow): self = .slotBeyondWindow
    case .classicProposed(_, .gateClosed): self = .classicGateClosed
    case .classicProposed(_, .windowFull), .classicProposed(_, .proposalsFull): self = .classicWindowFull
    case .fastVoteCounted: self = .fastVoteCounted
    case .fastVoteIgnored(_, _, .notVoter): self = .fastVoteFromNonVoter
    case .fastVoteIgnored(_, _, .repeated): self = .fastVoteRepeated
    case .fastVoteIgnored(_, _, .outOfRange): self = .fastVoteOutOfRange
    case .decided(_, _, _, _, _, _, .quorum): self = .decidedByQuorum
    case .decided(_, _, _, _, _, _, .overdue(let ticks)) where ticks > 0: self = .decidedOverdue
    case .decided(_, _, _, _, _, _, .classicFollows): self = .decidedForClassic
    case .decided(_, _, _, _, _, _, .fastTrackClosed): self = .decidedWhileClosed
    case .fastTrackOpened: self = .trackOpened
    // Count only the case in which a membership change closes the fast track. The other reasons mean that a new leader's fast track has not
    // opened yet, or that the leader stepped down.
    case .fastTrackClosed(.confChangePending): self = .trackClosed
    default: return nil
    }
  }

  private init(_ refusal: VoteRefusal) {
    switch refusal {
    case .votedFor: self = .voteAlreadyCast
    case .leaderKnown: self = .voteLeaderKnown
    case .logNotUpToDate: self = .voteLogOlder
    case .belowCompacted: self = .voteBelowCompacted
    case .leaseNotExpired: self = .voteDuringLease
    case .staleTerm: self = .voteTermOlder
    }
  }
}
