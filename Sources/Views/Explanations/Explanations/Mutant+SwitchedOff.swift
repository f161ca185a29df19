import Raft
import Simulation
import TextFormats

extension Mutant {
  /// The rules that this mutant disables.
  var switchedOff: [Rule] {
    let numbered = rule.split(atText: ", ").compactMap { Rule(name: String($0.prefix { $0 != "." })) }
    return numbered + rules.compactMap(Self.ofRaft)
  }

  /// Returns the classic Raft rule that is violated when the check `broken` is disabled. Nil for checks that belong to the fast track or
  /// that protect against faulty peers.
  private static func ofRaft(_ broken: BrokenRule) -> Rule? {
    switch broken {
    case .halfIsClassicQuorum, .refusalCountsAsGrant: .majority
    case .severalVotesInTerm, .voteForgotten: .oneVote
    case .grantsOfOlderTermsCount, .olderGrantsKept, .appendsOfOlderTermsTaken, .acknowledgementsOfOlderTermsCount: .terms
    case .logsNotCompared: .electionRestriction
    case .timeoutsNotRandom: .electionTimeout
    case .preVoteTakesVote, .preVoteRaisesTerm, .olderPreVotesHeard: .preVote
    case .leaseNotHonoured: .leaderLease
    case .campaignDespitePromise, .leaseStartsAtResponse, .restartForgetsPromise, .transferKeepsLease: .timedLease
    case .lostQuorumIgnored: .checkQuorum
    case .proposalsDuringTransfer, .transferBeforeLogComplete, .transferToLearner: .leadershipTransfer
    case .previousEntryUnchecked, .matchingTailCut, .acknowledgesBeyondMatch, .refusedAppendCounts: .logMatching
    case .olderTermsCommittedByCount: .commitRule
    case .heartbeatCommitUnclamped, .commitClampedByOwnLog, .commitBeyondLogTaken: .commitIndex
    case .grantBeforeDurable, .acknowledgementBeforeDurable, .leaderCountsUnwritten, .olderWritesCountByIndex,
      .replacedEntriesCountAsWritten, .unwrittenEntriesApplied, .appliedBeforeTermDurable, .voteRequestBeforeDurable:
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

  /// Returns whether this mutant disables the rule. A numbered Fast Raft rule and its classic Raft equivalent count as the same rule.
  func hasEffect(on rule: Rule?) -> Bool {
    guard let rule else { return false }
    return switchedOff.contains { $0 == rule || $0.ofRaft == rule || rule.ofRaft == $0 }
  }
}

extension ClusterSettings {
  /// The mutants that can change a run. Classic Raft never reaches the rules for fast votes and commits, or for recovery.
  var activeMutants: [Mutant] {
    let fastOnly: [BrokenRule] = [.voteBeforeDurable, .incarnationForgotten, .namedBeforeIncarnationDurable, .electionSharesFastCommit]
    return mutants.filter { mutant in
      guard !fastPath else { return true }
      if !mutant.rules.isEmpty && mutant.rules.allSatisfy(fastOnly.contains) { return false }
      return mutant.switchedOff.isEmpty || !mutant.switchedOff.allSatisfy([Rule.r2, .r3, .r4, .r5, .r9, .r12, .e6, .e7].contains)
    }
  }
}
