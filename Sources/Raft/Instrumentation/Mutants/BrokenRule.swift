/// A guard of the core that can be switched off on purpose, to see what breaks without it. Each is named for what a node without it does.
///
/// The catalogue of mutants says of each what it leads to; a switch is one guarded branch at the place of its rule.
package enum BrokenRule: UInt8, CaseIterable, Hashable, Sendable {
  /// R1: ⌈n/2⌉ counts as a classic quorum.
  case halfIsClassicQuorum
  /// R1: C(n) counts as a fast quorum.
  case classicQuorumCommitsFast
  /// R3: the leader's gate is always open.
  case leaderGateAlwaysOpen
  /// R2: the voter's gate is always open.
  case voterGateAlwaysOpen
  /// R7: what a conflict cuts is dropped.
  case cutEntriesDropped
  /// R9: stale leader-approved entries are not reported.
  case staleEntriesUnreported
  /// R8: slots count when logs are compared.
  case slotsCountAsLog
  /// R2: votes of older terms count.
  case votesOfOlderTermsCount
  /// R9: voters report nothing.
  case nothingReported
  /// R10: the candidate's own slot wins.
  case ownSlotWins
  /// R2: a newer proposal overwrites a slot.
  case slotOverwritten
  /// R11: a vote leaves before its slot is durable.
  case voteBeforeDurable
  /// R5: an index commits fast before those below it.
  case fastCommitOutOfOrder
  /// R10: recovered entries keep their old term.
  case recoveredKeepOldTerm
  /// R10, harmless: recovery stops at the first index without a majority.
  case recoveryStopsWithoutMajority
  /// R10, harmless: recovery fills an index without a majority with an empty entry and goes on.
  case recoveryFillsWithoutMajority
  /// R10: recovery asks for a majority of all voters instead of those heard.
  case recoveryByMajorityOfAllVoters
  /// R4: the leader replaces what it has decided.
  case decisionReplaced
  /// R12: compaction reaches beyond the classic frontier.
  case compactionBeyondCommit
  /// R7: slots above a conflict are dropped.
  case slotsAboveConflictDropped
  /// R14.3: no barrier after a configuration change.
  case barrierMissing
  /// R14.5: nodes campaign with unapplied configuration changes.
  case campaignWithUnappliedConfChange
  /// R14.4: the commit index reaches the disk later than the entries it came with.
  case commitIndexStoredLate
  /// R13: configuration changes are demoted, reported and recovered.
  case confChangesInSlots
  /// R15: a fast commit advances the classic frontier.
  case fastCommitRaisesCommit
  /// R15: the shortcut for appends reads the higher frontier.
  case appendShortcutReadsFast
  /// R15: the shortcut for snapshots reads what is applied.
  case snapshotShortcutReadsApplied
  /// R15: the hard state stores the higher frontier.
  case hardStateStoresFast
  /// R15: the fast frontier is not cut by the last matching index.
  case fastFrontierUnclamped
  /// R15: a snapshot wipes the slots above it.
  case snapshotWipesSlots
  /// R12: re-basing on a snapshot drops what stands above it.
  case rebasingDropsEntries
  /// R16: reads are served as soon as any entry of the term is committed.
  case readsBeforeNoop
  /// Identity: content identifiers without a durable incarnation.
  case incarnationForgotten
  /// R17: members with the fast path off are heard.
  case memberWithFastPathOff
  /// R18: requests for votes leave before what they claim is durable.
  case voteRequestBeforeDurable

  // MARK: Elections

  /// Raft thesis 3.4: a node votes for everybody in a term.
  case severalVotesInTerm
  /// Raft thesis 3.6.1: a vote is granted whatever the candidate's log.
  case logsNotCompared
  /// Raft thesis 3.8: a restart forgets the vote.
  case voteForgotten
  /// Raft thesis 3.8: a grant leaves before the vote is durable.
  case grantBeforeDurable
  /// Raft thesis 3.3: grants of older terms count.
  case grantsOfOlderTermsCount
  /// Raft thesis 3.4: grants are kept from one campaign to the next.
  case olderGrantsKept
  /// Raft thesis 3.4: a refusal counts as a grant.
  case refusalCountsAsGrant
  /// Raft thesis 4.3: in a joint configuration a majority of both halves together elects.
  case electionByUnion
  /// Raft thesis 4.3: in a joint configuration the incoming half elects.
  case electionByIncomingHalf
  /// Raft thesis 9.6: a granted pre-vote is taken for a vote.
  case preVoteTakesVote
  /// Raft thesis 9.6: a request for a pre-vote raises the term.
  case preVoteRaisesTerm
  /// Raft thesis 4.2.3, 6.4.1: a follower of a live leader votes for another node.
  case leaseNotHonoured
  /// Raft thesis 6.2, 6.4.1: a leader without a quorum still leads.
  case lostQuorumIgnored
  /// Raft thesis 4.2.1: a learner campaigns.
  case learnerCampaigns
  /// etcd/raft: a node campaigns while its snapshot is being installed.
  case campaignBeforeSnapshotInstalled
  /// Raft thesis 3.4: all election timeouts are equal.
  case timeoutsNotRandom
  /// R10, R18: a candidate leads before its own vote is durable.
  case ledBeforeOwnVoteDurable

  /// Raft 9.6: requests for pre-votes of older terms are heard.
  case olderPreVotesHeard

  // MARK: Replication, storage and snapshots

  /// Raft thesis 3.5: an append is taken without a look at the entry before it.
  case previousEntryUnchecked
  /// Raft thesis 3.5: an append cuts what follows it, though it matches.
  case matchingTailCut
  /// Raft thesis 3.5: a follower acknowledges all that it holds.
  case acknowledgesBeyondMatch
  /// Raft thesis 3.5: a refused append counts as an acknowledgement.
  case refusedAppendCounts
  /// Raft thesis 3.3: appends of older terms are taken.
  case appendsOfOlderTermsTaken
  /// Raft thesis 3.3: acknowledgements of older terms count.
  case acknowledgementsOfOlderTermsCount
  /// Raft thesis 3.8: an acknowledgement leaves before its entries are durable.
  case acknowledgementBeforeDurable
  /// Raft thesis 10.2.1: a leader counts itself before its entries are durable.
  case leaderCountsUnwritten
  /// Raft thesis 3.6.2, figure 3.7: entries of older terms commit by counting.
  case olderTermsCommittedByCount
  /// Raft thesis 4.3: in a joint configuration a majority of both halves together commits.
  case commitByUnion
  /// Raft thesis 4.3: in a joint configuration the incoming half commits.
  case commitByIncomingHalf
  /// Raft thesis 4.2.1: learners count towards a commit.
  case learnersAcknowledge
  /// etcd/raft: a heartbeat carries the whole commit index.
  case heartbeatCommitUnclamped
  /// Raft thesis 3.5: a follower clamps an append's commit index by its own log.
  case commitClampedByOwnLog
  /// etcd/raft: a commit index beyond the log is taken.
  case commitBeyondLogTaken
  /// etcd/raft: every refusal sends the leader back to probing.
  case staleRefusalsHeeded
  /// R11, thesis 10.2.1: acknowledgements of writes of an older term count by index.
  case olderWritesCountByIndex
  /// R11, thesis 10.2.1: an acknowledged write counts for what has replaced its entries.
  case replacedEntriesCountAsWritten
  /// etcd/raft: entries are applied before this node has written them.
  case unwrittenEntriesApplied
  /// Raft thesis 5.2: a snapshot below the commit index is restored.
  case olderSnapshotRestored
  /// Raft thesis 5.2: a snapshot replaces a log that has its last entry.
  case matchingLogRebased
  /// etcd/raft: a node restores a snapshot in which it is no member.
  case snapshotOfStrangersRestored
  /// etcd/raft: messages are not validated.
  case messagesNotValidated
  /// etcd/raft: answers of nodes that are no members are heard.
  case strangersHeard
  /// etcd/raft: the uncommitted tail has no limit.
  case uncommittedTailUnlimited
  /// Raft thesis 3.10: a leader takes proposals while it transfers its leadership.
  case proposalsDuringTransfer
  /// Raft thesis 3.10: the successor is told to campaign before its log is complete.
  case transferBeforeLogComplete
  /// etcd/raft: the leadership is transferred to a learner.
  case transferToLearner

  // MARK: Membership

  /// Raft thesis 4.1, R14.1: a configuration change is appended while another is not applied.
  case confChangeDespitePending
  /// R14.1: a new leader does not look for configuration changes in its log.
  case inheritedConfChangesForgotten
  /// R14.1: a configuration change is appended before the leader's no-op has committed.
  case confChangeBeforeNoop
  /// Raft thesis 4.1: a simple change may change several voters.
  case severalVotersAtOnce
  /// R14.2: the fast track stays open in a joint configuration.
  case fastWhileJoint
  /// R14.2: the fast track stays open with an unapplied configuration change.
  case fastDespiteConfChange
  /// R14.2: the fast track opens although an inherited configuration change is not applied.
  case fastDespiteInheritedConfChange
  /// R14.3: the fast track opens before the barrier has committed.
  case barrierUnheeded

  // MARK: Votes and commits of the fast track

  /// R4, R5: a vote that arrives twice counts twice.
  case repeatedVoteCounts
  /// R5: the leader counts by its vote and by its log.
  case leaderCountedTwice
  /// R5, R11: the leader's log counts before it is durable.
  case leaderVotesBeforeDurable
  /// R14.6: learners' votes count.
  case learnersCommitFast
  /// R5: acknowledgements count as fast votes.
  case acknowledgementsCountAsVotes
  /// R5: an entry of an older term commits fast.
  case fastCommitOfOlderTerm
  /// R2: a node votes for what is proposed, even if its slot holds another value.
  case votesForWhatIsProposed
  /// R2: a slot is filled although a leader-approved entry covers its index.
  case coveredSlotFilled
  /// R11, identity: a proposal leaves before its incarnation is durable.
  case namedBeforeIncarnationDurable
  /// R11: demoted entries reach the disk later than what replaced them.
  case slotsWrittenAfterEntries
  /// R7: a slot's former content wins over a demoted entry.
  case formerSlotContentWins
  /// R15: a receiver clamps an append's fast frontier by its own log.
  case fastFrontierClampedByOwnLog
  /// R15: a heartbeat carries the whole fast frontier.
  case heartbeatFastUnclamped
  /// R15: a late message lowers the fast frontier.
  case fastFrontierFalls
  /// L1: a refusal moves a proposal to another index.
  case refusalMovesProposal
  /// L5: slots fill however far ahead.
  case windowUnbounded
  /// L4: votes are not repeated.
  case votesNotRepeated
  /// L4: a node does not vote for what it held before it knew the leader.
  case heldSlotsNotVotedFor
  /// L3: the leader's clock decides nothing.
  case undecidedForEver
  /// L3: the leader does not decide what is held while the fast track is closed.
  case heldUndecidedWhileClosed
  /// L3: a classic entry is appended before what is held below it.
  case classicPassesHeld
  /// L3: the leader decides while it transfers its leadership.
  case decidesDuringTransfer
  /// L1: a proposer sends nothing again.
  case proposalsSentOnce

  // MARK: Reports and recovery

  /// R9: a report ends at the first gap.
  case hintsCutAtGap
  /// R9: a report leaves out what is known to be committed.
  case hintsCutAtCommit
  /// R9: a report is cut to one message.
  case hintsCutBySize
  /// R9: a grant counts before all of its report has come.
  case grantCountsInParts
  /// R9: a vote that is granted again reports nothing.
  case repeatedGrantWithoutHints
  /// R9: reports are kept from one campaign to the next.
  case olderReportsKept
  /// R10: a candidate leaves its own slots out.
  case ownSlotsNotRecovered
  /// R10, identity: recovered entries get new names.
  case recoveredRenamed
  /// R12: a vote is granted to a candidate whose log ends below what is compacted.
  case belowCompactedGranted

  // MARK: Reads

  /// Raft thesis 6.4: a read is served without a round of heartbeats.
  case readsUnconfirmed
  /// thesis 6.4: where there is one voter, a read is served at once, whoever that voter is and whatever is committed.
  case loneVoterReadsAtOnce
  /// Raft thesis 6.4: a read is served before an entry of the term has committed.
  case readsBeforeFirstCommit
  /// R16: a read is served at the classic commit index.
  case readsAtClassicCommit
  /// Raft thesis 6.4: one answer confirms a read.
  case oneAnswerConfirmsReads
  /// Raft thesis 6.4: the answer to an older heartbeat confirms a read.
  case olderRoundsConfirmReads

  // MARK: Names and the one setting

  /// identity: two payloads under one name are not noticed.
  case payloadsNotCompared
  /// R17: a node starts with another setting of the fast path than its storage was written with.
  case otherFastPathAccepted
}
