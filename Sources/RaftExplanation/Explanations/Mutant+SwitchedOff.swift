import Raft
import RaftSimulation

extension Mutant {
  /// The rules that it disables.
  var switchedOff: [Rule] {
    let numbered = rule.split(separator: ", ").compactMap { Rule(name: String($0.prefix { $0 != "." })) }
    return numbered + rules.compactMap(Self.ofRaft)
  }

  /// The Raft rule that a guard belongs to. Nil for guards of the fast track and guards against faulty peers.
  private static func ofRaft(_ broken: BrokenRule) -> Rule? {
    switch broken {
    case .halfIsClassicQuorum, .refusalCountsAsGrant: .majority
    case .severalVotesInTerm, .voteForgotten: .oneVote
    case .grantsOfOlderTermsCount, .olderGrantsKept, .appendsOfOlderTermsTaken, .acknowledgementsOfOlderTermsCount: .terms
    case .logsNotCompared: .electionRestriction
    case .timeoutsNotRandom: .electionTimeout
    case .preVoteTakesVote, .preVoteRaisesTerm, .olderPreVotesHeard: .preVote
    case .leaseNotHonoured: .leaderLease
    case .lostQuorumIgnored: .checkQuorum
    case .proposalsDuringTransfer, .transferBeforeLogComplete, .transferToLearner: .leadershipTransfer
    case .previousEntryUnchecked, .matchingTailCut, .acknowledgesBeyondMatch, .refusedAppendCounts: .logMatching
    case .olderTermsCommittedByCount: .commitRule
    case .heartbeatCommitUnclamped, .commitClampedByOwnLog, .commitBeyondLogTaken: .commitIndex
    case .grantBeforeDurable, .acknowledgementBeforeDurable, .leaderCountsUnwritten, .olderWritesCountByIndex,
      .replacedEntriesCountAsWritten, .unwrittenEntriesApplied, .voteRequestBeforeDurable:
      .durability
    case .olderSnapshotRestored, .matchingLogRebased, .snapshotOfStrangersRestored: .snapshots
    case .staleRefusalsHeeded, .uncommittedTailUnlimited: .flowControl
    case .electionByUnion, .electionByIncomingHalf, .commitByUnion, .commitByIncomingHalf: .jointQuorums
    case .learnerCampaigns, .learnersAcknowledge: .learners
    case .confChangeDespitePending, .inheritedConfChangesForgotten, .severalVotersAtOnce, .campaignWithUnappliedConfChange: .oneChange
    case .readsUnconfirmed, .loneVoterReadsAtOnce, .readsBeforeFirstCommit, .oneAnswerConfirmsReads, .olderRoundsConfirmReads: .readIndex
    default: nil
    }
  }

  /// Whether it disables this rule, under either its number or its Raft name.
  func bears(on rule: Rule?) -> Bool {
    guard let rule else { return false }
    return switchedOff.contains { $0 == rule || $0.ofRaft == rule || rule.ofRaft == $0 }
  }
}
