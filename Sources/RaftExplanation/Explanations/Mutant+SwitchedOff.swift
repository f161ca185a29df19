import Raft
import RaftSimulation

extension Mutant {
  /// The rules that it disables.
  var switchedOff: [Rule] {
    let numbered = rule.split(separator: ", ").compactMap { Rule(name: String($0.prefix { $0 != "." })) }
    return numbered + rules.compactMap(Self.ofRaft)
  }

  /// The Raft rule that a guard belongs to. Nil for guards of the fast track and guards against faulty peers.
  private static func ofRaft(_ broken: BrokenRule) -> Rule? { electionRule(broken) ?? logRule(broken) ?? memberRule(broken) }

  private static func electionRule(_ broken: BrokenRule) -> Rule? {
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
    default: nil
    }
  }

  private static func logRule(_ broken: BrokenRule) -> Rule? {
    switch broken {
    case .previousEntryUnchecked, .matchingTailCut, .acknowledgesBeyondMatch, .refusedAppendCounts: .logMatching
    case .olderTermsCommittedByCount: .commitRule
    case .heartbeatCommitUnclamped, .commitClampedByOwnLog, .commitBeyondLogTaken: .commitIndex
    case .grantBeforeDurable, .acknowledgementBeforeDurable, .leaderCountsUnwritten, .olderWritesCountByIndex,
      .replacedEntriesCountAsWritten,
      .unwrittenEntriesApplied, .voteRequestBeforeDurable:
      .durability
    case .olderSnapshotRestored, .matchingLogRebased, .snapshotOfStrangersRestored: .snapshots
    case .staleRefusalsHeeded, .uncommittedTailUnlimited: .flowControl
    default: nil
    }
  }

  private static func memberRule(_ broken: BrokenRule) -> Rule? {
    switch broken {
    case .electionByUnion, .electionByIncomingHalf, .commitByUnion, .commitByIncomingHalf: .jointQuorums
    case .learnerCampaigns, .learnersAcknowledge: .learners
    case .confChangeDespitePending, .inheritedConfChangesForgotten, .severalVotersAtOnce, .campaignWithUnappliedConfChange: .oneChange
    case .readsUnconfirmed, .loneVoterReadsAtOnce, .readsBeforeFirstCommit, .oneAnswerConfirmsReads, .olderRoundsConfirmReads: .readIndex
    default: nil
    }
  }
}

extension Mutant {
  /// Whether it disables this rule, under either its number or its Raft name.
  func bears(on rule: Rule?) -> Bool {
    guard let rule else { return false }
    return switchedOff.contains { $0 == rule || $0.ofRaft == rule || rule.ofRaft == $0 }
  }
}

extension Explainer {
  /// A clause saying that the rule is disabled in this cluster, if it is.
  func switchedOffWords(_ rule: Rule?) -> String? {
    guard let rule, let mutant = settings.mutants.first(where: { $0.bears(on: rule) }) else { return nil }
    return "\(rule.isOfRaft ? "the rule “\(rule.name)”" : rule.name) is switched off here: \(mutant.title)"
  }

  /// The names of the rules that a mutant disables, as this cluster cites them.
  func rulesWords(of mutant: Mutant) -> String {
    var names: [String] = []
    for rule in mutant.switchedOff.compactMap(cited) where !names.contains(rule.name) { names.append(rule.name) }
    return settings.fastPath || names.isEmpty ? mutant.rule : names.joined(separator: ", ")
  }
}
