import Raft
import RaftSimulation

/// What reasons take for granted, by what they tell. A mutant that switches one of these guards off makes the reason false, or idle.
extension BrokenRules {
  /// A node has one vote a term, and keeps to it.
  static let votes: BrokenRules = [.severalVotesInTerm, .voteForgotten, .grantBeforeDurable, .preVoteTakesVote]

  /// Whoever is elected has a quorum's votes of its term, and a term has one such node.
  static let elections = votes.union([
    .halfIsClassicQuorum, .grantsOfOlderTermsCount, .olderGrantsKept, .refusalCountsAsGrant, .electionByUnion, .electionByIncomingHalf,
  ])

  /// A voter reports all that it holds above the candidate's log.
  static let reports: BrokenRules = [
    .nothingReported, .staleEntriesUnreported, .hintsCutAtGap, .hintsCutAtCommit, .hintsCutBySize, .repeatedGrantWithoutHints,
    .confChangesInSlots,
  ]

  /// A new leader takes over what its voters' reports call for.
  static let recovery = reports.union([
    .ownSlotWins, .ownSlotsNotRecovered, .recoveryByMajorityOfAllVoters, .recoveryStopsWithoutMajority, .recoveryFillsWithoutMajority,
    .grantCountsInParts, .olderReportsKept, .recoveredRenamed,
  ])

  /// Whoever acknowledges entries has them on its disk, as they are in the leader's log.
  static let acknowledgements: BrokenRules = [
    .acknowledgesBeyondMatch, .refusedAppendCounts, .acknowledgementsOfOlderTermsCount, .acknowledgementBeforeDurable,
    .leaderCountsUnwritten, .olderWritesCountByIndex, .replacedEntriesCountAsWritten, .previousEntryUnchecked, .matchingTailCut,
  ]

  /// A commit takes a quorum of the voters, in each half of a joint configuration.
  static let quorums: BrokenRules = [.halfIsClassicQuorum, .commitByUnion, .commitByIncomingHalf, .learnersAcknowledge]

  /// Followers hear of no commit beyond what they share with their leader.
  static let frontiers: BrokenRules = [
    .heartbeatCommitUnclamped, .commitClampedByOwnLog, .commitBeyondLogTaken, .fastFrontierUnclamped, .heartbeatFastUnclamped,
    .fastFrontierClampedByOwnLog, .fastCommitRaisesCommit, .fastFrontierFalls,
  ]

  /// Whoever has voted for a value on the fast track holds it, and each vote counts once and for its term.
  static let fastVotes: BrokenRules = [
    .classicQuorumCommitsFast, .votesOfOlderTermsCount, .slotOverwritten, .voteBeforeDurable, .fastCommitOutOfOrder, .repeatedVoteCounts,
    .leaderCountedTwice, .leaderVotesBeforeDurable, .learnersCommitFast, .acknowledgementsCountAsVotes, .votesForWhatIsProposed,
    .fastCommitOfOlderTerm, .voterGateAlwaysOpen, .leaderGateAlwaysOpen,
  ]

  /// The fast track is closed while a quorum may not share the leader's log.
  static let fastTrackGates: BrokenRules = [
    .leaderGateAlwaysOpen, .fastWhileJoint, .fastDespiteConfChange, .fastDespiteInheritedConfChange, .barrierUnheeded, .barrierMissing,
  ]

  /// What a message promises is on its sender's disk.
  static let durability: BrokenRules = [
    .grantBeforeDurable, .acknowledgementBeforeDurable, .leaderCountsUnwritten, .voteBeforeDurable, .voteRequestBeforeDurable,
    .leaderVotesBeforeDurable, .namedBeforeIncarnationDurable, .slotsWrittenAfterEntries, .commitIndexStoredLate, .incarnationForgotten,
    .ledBeforeOwnVoteDurable,
  ]

  /// One membership change is under way at a time.
  static let changes: BrokenRules = [
    .confChangeDespitePending, .inheritedConfChangesForgotten, .confChangeBeforeNoop, .severalVotersAtOnce,
  ]

  /// A read is answered by a leader that still leads, and knows how far the log was committed.
  static let reads: BrokenRules = [
    .readsUnconfirmed, .loneVoterReadsAtOnce, .readsBeforeFirstCommit, .readsBeforeNoop, .readsAtClassicCommit, .oneAnswerConfirmsReads,
    .olderRoundsConfirmReads,
  ]

  /// A successor has the whole log before it campaigns.
  static let transfers: BrokenRules = [.proposalsDuringTransfer, .transferBeforeLogComplete, .transferToLearner]
}

extension Decision {
  /// The guards behind a decision.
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
  /// The guards behind what it tells.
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
