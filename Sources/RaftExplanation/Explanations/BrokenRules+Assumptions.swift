import Raft
import RaftSimulation

/// The guards that each kind of explanation assumes. If a mutant disables one of them, the explanation may be false.
extension BrokenRules {
  /// A node votes once per term and remembers its vote.
  static let votes: BrokenRules = [.severalVotesInTerm, .voteForgotten, .grantBeforeDurable, .preVoteTakesVote]

  /// A leader has a quorum of votes from its term, and each term has at most one leader.
  static let elections = votes.union([
    .halfIsClassicQuorum, .grantsOfOlderTermsCount, .olderGrantsKept, .refusalCountsAsGrant, .electionByUnion, .electionByIncomingHalf,
  ])

  /// A voter reports everything it has above the candidate's log.
  static let reports: BrokenRules = [
    .nothingReported, .staleEntriesUnreported, .hintsCutAtGap, .hintsCutAtCommit, .hintsCutBySize, .repeatedGrantWithoutHints,
    .confChangesInSlots,
  ]

  /// A new leader keeps the values that its voters' reports require.
  static let recovery = reports.union([
    .ownSlotWins, .ownSlotsNotRecovered, .recoveryByMajorityOfAllVoters, .recoveryStopsWithoutMajority, .recoveryFillsWithoutMajority,
    .grantCountsInParts, .olderReportsKept, .recoveredRenamed,
  ])

  /// A node that acknowledges entries has the leader's version of them on disk.
  static let acknowledgements: BrokenRules = [
    .acknowledgesBeyondMatch, .refusedAppendCounts, .acknowledgementsOfOlderTermsCount, .acknowledgementBeforeDurable,
    .leaderCountsUnwritten, .olderWritesCountByIndex, .replacedEntriesCountAsWritten, .previousEntryUnchecked, .matchingTailCut,
  ]

  /// A commit needs a quorum in each half of the configuration.
  static let quorums: BrokenRules = [.halfIsClassicQuorum, .commitByUnion, .commitByIncomingHalf, .learnersAcknowledge]

  /// A follower's commit index never passes the point where its log is known to match.
  static let frontiers: BrokenRules = [
    .heartbeatCommitUnclamped, .commitClampedByOwnLog, .commitBeyondLogTaken, .fastFrontierUnclamped, .heartbeatFastUnclamped,
    .fastFrontierClampedByOwnLog, .fastCommitRaisesCommit, .fastFrontierFalls,
  ]

  /// A fast voter has the value that it voted for, and each vote counts once, in its own term.
  static let fastVotes: BrokenRules = [
    .classicQuorumCommitsFast, .votesOfOlderTermsCount, .slotOverwritten, .voteBeforeDurable, .fastCommitOutOfOrder, .repeatedVoteCounts,
    .leaderCountedTwice, .leaderVotesBeforeDurable, .learnersCommitFast, .acknowledgementsCountAsVotes, .votesForWhatIsProposed,
    .fastCommitOfOlderTerm, .voterGateAlwaysOpen, .leaderGateAlwaysOpen,
  ]

  /// The fast track is closed while a quorum may not share the leader's log.
  static let fastTrackGates: BrokenRules = [
    .leaderGateAlwaysOpen, .fastWhileJoint, .fastDespiteConfChange, .fastDespiteInheritedConfChange, .barrierUnheeded, .barrierMissing,
  ]

  /// Whatever a message depends on is on its sender's disk.
  static let durability: BrokenRules = [
    .grantBeforeDurable, .acknowledgementBeforeDurable, .leaderCountsUnwritten, .voteBeforeDurable, .voteRequestBeforeDurable,
    .leaderVotesBeforeDurable, .namedBeforeIncarnationDurable, .slotsWrittenAfterEntries, .commitIndexStoredLate, .incarnationForgotten,
    .ledBeforeOwnVoteDurable,
  ]

  /// Only one membership change is pending at a time.
  static let changes: BrokenRules = [
    .confChangeDespitePending, .inheritedConfChangesForgotten, .confChangeBeforeNoop, .severalVotersAtOnce,
  ]

  /// A read is served by a current leader that knows the latest commit index.
  static let reads: BrokenRules = [
    .readsUnconfirmed, .loneVoterReadsAtOnce, .readsBeforeFirstCommit, .readsBeforeNoop, .readsAtClassicCommit, .oneAnswerConfirmsReads,
    .olderRoundsConfirmReads,
  ]

  /// A successor has the whole log before it campaigns.
  static let transfers: BrokenRules = [.proposalsDuringTransfer, .transferBeforeLogComplete, .transferToLearner]
}

extension Decision {
  var guards: BrokenRules {
    switch self {
    case .voteGranted:
      BrokenRules.votes.union(.reports).union([.logsNotCompared, .slotsCountAsLog, .leaseNotHonoured, .belowCompactedGranted])
    case .pollCounted, .roleChanged(.leader, _, _): .elections
    case .roleChanged(.candidate, _, _), .roleChanged(.preCandidate, _, _), .campaignStarted:
      [
        .learnerCampaigns, .campaignWithUnappliedConfChange, .campaignBeforeSnapshotInstalled, .voteRequestBeforeDurable,
        .timeoutsNotRandom,
      ]
    case .appendAccepted: [.previousEntryUnchecked, .matchingTailCut, .appendsOfOlderTermsTaken]
    case .entriesCut: [.matchingTailCut, .appendsOfOlderTermsTaken, .cutEntriesDropped]
    case .committedClassic: BrokenRules.quorums.union(.acknowledgements).union([.olderTermsCommittedByCount])
    case .committedFast: .fastVotes
    case .frontiersLearned: .frontiers
    case .recovered: BrokenRules.recovery.union([.recoveredKeepOldTerm])
    case .recoveryEnded: .recovery
    case .slotFilled, .slotTaken: [.voterGateAlwaysOpen, .slotOverwritten, .coveredSlotFilled, .votesForWhatIsProposed, .windowUnbounded]
    case .fastVoteSent: [.voterGateAlwaysOpen, .slotOverwritten, .voteBeforeDurable, .votesForWhatIsProposed]
    case .fastVoteCounted, .fastVoteIgnored: .fastVotes
    case .decided: [.decisionReplaced, .halfIsClassicQuorum, .decidesDuringTransfer]
    case .fastTrackOpened: .fastTrackGates
    case .appended(_, _, _, .confChange): .changes
    case .transferStarted: .transfers
    case .readIndexed: .reads
    case .snapshotRestored:
      [.olderSnapshotRestored, .matchingLogRebased, .snapshotOfStrangersRestored, .rebasingDropsEntries, .snapshotWipesSlots]
    default: []
    }
  }
}

extension Fact {
  var guards: BrokenRules {
    switch self {
    case .decision(_, let decision): decision.guards
    case .crashed, .writesLost, .writeWaits, .persisted: .durability
    case .restarted: [.voteForgotten, .hardStateStoresFast, .commitIndexStoredLate, .otherFastPathAccepted]
    case .readAnswered: .reads
    case .progressed: .acknowledgements
    case .compacted, .snapshotTaken: [.compactionBeyondCommit]
    case .applied: [.unwrittenEntriesApplied]
    default: []
    }
  }
}
