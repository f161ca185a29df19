import Raft

/// What a guard of the core decided: how often each did how is the coverage of random schedules that counts, since a missing guard shows only
/// where it would have decided something.
public enum GuardOutcome: Int, Hashable, Sendable, CaseIterable {
  // Elections.
  /// A vote was granted.
  case voteGranted
  /// A pre-vote was granted.
  case preVoteGranted
  /// A vote was refused: the node has voted for somebody else in this term.
  case voteGivenAway
  /// A vote was refused: the node follows a leader of this term.
  case voteLeaderKnown
  /// A vote was refused: the candidate's log is older (rule R8).
  case voteLogOlder
  /// A vote was refused: the candidate's log ends below what is compacted (rule R12).
  case voteBelowCompacted
  /// A vote was refused: a leader's lease has not run out.
  case voteDuringLease
  /// A pre-vote was refused: its term is older.
  case voteTermOlder
  /// A leader did not hear from a quorum, and stepped down.
  case quorumLost
  // Recovery.
  /// A reported value was taken over, which a majority reported (rule R10).
  case recoveredByMajority
  /// A reported value was taken over, without a majority (rule R10).
  case recoveredWithoutMajority
  // Replication.
  /// An append was taken.
  case appendTaken
  /// An append was refused: the entry before it is another one.
  case appendRefused
  /// Entries of the log gave way to a leader's.
  case entriesCut
  /// An entry that gave way was kept in a slot (rule R7).
  case entryDemoted
  /// A quorum's acknowledgements committed something (rule R6).
  case committedClassic
  /// A quorum's votes committed something (rule R5).
  case committedFast
  /// A snapshot was taken over that matched the log.
  case snapshotMatching
  /// A snapshot was taken over that did not match the log (rule R15).
  case snapshotRebased
  // The fast track.
  /// A proposal found its slot empty (rule R2).
  case slotFilled
  /// A proposal found its slot taken (rule R2).
  case slotTaken
  /// A proposal found its index covered by the log.
  case slotCovered
  /// A proposal found a node that does not share the leader's log (rule R2).
  case slotGateClosed
  /// A proposal was beyond the window (rule L5).
  case slotBeyondWindow
  /// A proposal went the classic way: the node does not share the leader's log (rule R2).
  case classicGateClosed
  /// A proposal went the classic way: the window is full (rule L5).
  case classicWindowFull
  /// A leader counted a vote for an index.
  case fastVoteCounted
  /// A leader did not count a vote: its sender is no voter (rule R14.6).
  case fastVoteOfStranger
  /// A leader did not count a vote: its sender had voted there.
  case fastVoteRepeated
  /// A leader did not count a vote: the index is settled, or beyond the window.
  case fastVoteOutOfRange
  /// A leader chose by a quorum of votes (rule R4).
  case decidedByQuorum
  /// A leader chose alone, for an index had waited too long (rule L3).
  case decidedOverdue
  /// A leader chose alone, for a classic entry was to follow (rule L3).
  case decidedForClassic
  /// A leader chose alone, for its fast track was closed (rule R14.2).
  case decidedWhileClosed
  /// A leader's fast track opened.
  case trackOpened
  /// A leader's fast track closed: a membership change is not applied (rule R14.2).
  case trackClosed
  // The membership, and reads.
  /// A membership change was applied.
  case confChangeApplied
  /// A membership change was refused (rule R14.1).
  case confChangeRefused
  /// A read was fixed to an index.
  case readIndexed
  /// A read had to wait for the leader's no-op (rule R16).
  case readPostponed

  /// What it is, in few words.
  public var name: String {
    switch self {
    case .voteGranted: "votes granted"
    case .preVoteGranted: "pre-votes granted"
    case .voteGivenAway: "votes refused: given to somebody else"
    case .voteLeaderKnown: "votes refused: a leader is known"
    case .voteLogOlder: "votes refused: an older log"
    case .voteBelowCompacted: "votes refused: a log that ends below what is compacted"
    case .voteDuringLease: "votes refused: during a lease"
    case .voteTermOlder: "pre-votes refused: an older term"
    case .quorumLost: "leaderships given up: no quorum heard"
    case .recoveredByMajority: "values recovered: by a majority"
    case .recoveredWithoutMajority: "values recovered: without a majority"
    case .appendTaken: "appends taken"
    case .appendRefused: "appends refused: another entry before them"
    case .entriesCut: "logs cut for a leader's entries"
    case .entryDemoted: "entries kept in a slot"
    case .committedClassic: "commits by acknowledgements"
    case .committedFast: "commits by votes"
    case .snapshotMatching: "snapshots taken over: matching"
    case .snapshotRebased: "snapshots taken over: not matching"
    case .slotFilled: "slots filled"
    case .slotTaken: "slots found taken"
    case .slotCovered: "proposals refused: covered by the log"
    case .slotGateClosed: "proposals refused: another log than the leader's"
    case .slotBeyondWindow: "proposals refused: beyond the window"
    case .classicGateClosed: "proposals gone classic: another log than the leader's"
    case .classicWindowFull: "proposals gone classic: a full window"
    case .fastVoteCounted: "fast votes counted"
    case .fastVoteOfStranger: "fast votes ignored: of no voter"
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
    case .readIndexed: "reads fixed to an index"
    case .readPostponed: "reads postponed"
    }
  }
}

extension GuardOutcome {
  /// The outcome that a record of the core tells of; nil where no guard decided anything.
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
    case .fastVoteIgnored(_, _, .notVoter): self = .fastVoteOfStranger
    case .fastVoteIgnored(_, _, .repeated): self = .fastVoteRepeated
    case .fastVoteIgnored(_, _, .outOfRange): self = .fastVoteOutOfRange
    case .decided(_, _, _, _, _, _, .quorum): self = .decidedByQuorum
    case .decided(_, _, _, _, _, _, .overdue): self = .decidedOverdue
    case .decided(_, _, _, _, _, _, .classicFollows): self = .decidedForClassic
    case .decided(_, _, _, _, _, _, .fastTrackClosed): self = .decidedWhileClosed
    case .fastTrackOpened: self = .trackOpened
    // The other reasons are those of a new leader, whose track has not been open yet, and of one that lost its leadership.
    case .fastTrackClosed(.confChangePending): self = .trackClosed
    default: return nil
    }
  }

  private init(_ refusal: VoteRefusal) {
    switch refusal {
    case .votedFor: self = .voteGivenAway
    case .leaderKnown: self = .voteLeaderKnown
    case .logNotUpToDate: self = .voteLogOlder
    case .belowCompacted: self = .voteBelowCompacted
    case .leaseNotExpired: self = .voteDuringLease
    case .staleTerm: self = .voteTermOlder
    }
  }
}
