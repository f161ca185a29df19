/// A mutant: a check in the core that can be deliberately disabled to see what breaks. Each case is named for the resulting faulty
/// behavior.
///
/// The mutant catalog describes the consequences of each mutant. Each one is a single conditional. If a function has several, they are in
/// one function of the folder `Replica/Mutants`, which falsifies the evidence that the rule is asked about.
package enum BrokenRule: String, CaseIterable, Hashable, Sendable {
  /// Breaks R1: ⌈n/2⌉ counts as a classic quorum.
  case halfIsClassicQuorum
  /// Breaks R1: a classic quorum counts as a fast quorum.
  case classicQuorumCommitsFast
  /// Breaks R3: the leader opens the fast track before its no-op commits.
  case leaderGateAlwaysOpen
  /// Breaks R2: a voter stores self-approved entries even though its last leader-approved entry is from an earlier term.
  case voterGateAlwaysOpen
  /// Breaks R7: entries truncated by a conflict are dropped instead of kept as self-approved entries.
  case cutEntriesDropped
  /// Breaks R9: a voter reports only its self-approved entries, and omits the leader-approved entries that it holds beyond the end of the
  /// candidate's log.
  case staleEntriesUnreported
  /// Breaks R8: self-approved entries count as log entries when a voter compares logs.
  case slotsCountAsLog
  /// Breaks R2: fast votes from earlier terms are counted.
  case votesOfOlderTermsCount
  /// Breaks R9: voters don't report their entries to the candidate.
  case nothingReported
  /// Breaks R10: recovery always prefers the candidate's own self-approved value to the values that voters reported.
  case ownSlotWins
  /// Breaks R2: a newer proposal overwrites the self-approved entry at its index.
  case slotOverwritten
  /// Breaks R11: a fast vote is sent before the self-approved entry that it votes for is durable.
  case voteBeforeDurable
  /// Breaks R5: an index is fast-committed before the indexes below it.
  case fastCommitOutOfOrder
  /// Breaks R10: a new leader keeps the old term on the entries that it recovers.
  case recoveredKeepOldTerm
  /// Breaks R10 (a harmless mutant): recovery stops at the first index where no value has a majority of the reports.
  case recoveryStopsWithoutMajority
  /// Breaks R10 (a harmless mutant): if no value at an index has a majority of the reports, recovery appends an empty entry and continues.
  case recoveryFillsWithoutMajority
  /// Breaks R10: a value is recovered only if a majority of the whole cluster reports it. A majority of the nodes that voted for the
  /// candidate should be enough.
  case recoveryByMajorityOfAllVoters
  /// Breaks R4: the leader replaces a value that it has already decided.
  case decisionReplaced
  /// Breaks R12: the log is compacted beyond the classic commit index.
  case compactionBeyondCommit
  /// Breaks R7: when a conflict truncates the log, the self-approved entries after the conflict are removed too.
  case slotsAboveConflictDropped
  /// Breaks R14.3: the leader appends no barrier entry (a no-op) after a configuration change.
  case barrierMissing
  /// Breaks R14.5: a node can campaign before it has applied a committed membership change.
  case campaignWithUnappliedConfChange
  /// Breaks R14.4: an append's commit index is persisted later than that append's entries.
  case commitIndexStoredLate
  /// Breaks R13: configuration changes are treated like other entries: they are kept as self-approved entries after a truncation, reported
  /// to candidates and recovered.
  case confChangesInSlots
  /// Breaks R15: a fast commit advances the classic commit index.
  case fastCommitRaisesCommit
  /// Breaks R15: a follower skips an append that starts below its fast commit index. It should skip only appends that start below its
  /// classic commit index.
  case appendShortcutReadsFast
  /// Breaks R15: a follower uses the applied index instead of the commit index to detect obsolete snapshots.
  case snapshotShortcutReadsApplied
  /// Breaks R15: the hard state stores the fast commit index instead of the classic commit index.
  case hardStateStoresFast
  /// Breaks R15: the fast commit index is not clamped to the last index at which the follower's log matches the leader's.
  case fastFrontierUnclamped
  /// Breaks R15: restoring a snapshot removes the self-approved entries above the snapshot's index.
  case snapshotWipesSlots
  /// Breaks R12: restoring a snapshot drops the log entries after the snapshot's index instead of keeping them as self-approved entries.
  case rebasingDropsEntries
  /// Breaks R16: reads are served once any entry of the leader's term is committed, without waiting for its no-op.
  case readsBeforeNoop
  /// Breaks content IDs: the incarnation (the node's start count) is not incremented on restart, so IDs can be reused.
  case incarnationForgotten
  /// Breaks R17: a node accepts messages from members that have the fast track disabled.
  case memberWithFastPathOff
  /// Breaks R18: vote requests are sent before the state they advertise is durable.
  case voteRequestBeforeDurable

  // MARK: Elections

  /// Breaks Raft thesis 3.4: a node votes for several candidates in one term.
  case severalVotesInTerm
  /// Breaks Raft thesis 3.6.1: a vote is granted regardless of the candidate's log.
  case logsNotCompared
  /// Breaks Raft thesis 3.8: a node forgets its vote on restart.
  case voteForgotten
  /// Breaks Raft thesis 3.8: a vote response is sent before the vote is durable.
  case grantBeforeDurable
  /// Breaks Raft thesis 3.3: votes granted in earlier terms are counted.
  case grantsOfOlderTermsCount
  /// Breaks Raft thesis 3.4: votes carry over from one campaign to the next.
  case olderGrantsKept
  /// Breaks Raft thesis 3.4: a rejection counts as a granted vote.
  case refusalCountsAsGrant
  /// Breaks Raft thesis 4.3: in a joint configuration, a single majority of the old and new voters combined wins an election.
  case electionByUnion
  /// Breaks Raft thesis 4.3: in a joint configuration, a majority of the new voters alone wins an election.
  case electionByIncomingHalf
  /// Breaks Raft thesis 9.6: granting a pre-vote records a real vote.
  case preVoteTakesVote
  /// Breaks Raft thesis 9.6: a pre-vote request raises the recipient's term.
  case preVoteRaisesTerm
  /// Breaks Raft thesis 4.2.3, 6.4.1: a follower votes for another node even though it has recently heard from its leader.
  case leaseNotHonoured
  /// Breaks Raft thesis 6.2, 6.4.1: a leader that has lost its quorum doesn't step down.
  case lostQuorumIgnored
  /// Breaks Raft thesis 4.2.1: a learner campaigns.
  case learnerCampaigns
  /// Removes a check that etcd/raft also makes. Without it, a node campaigns while its snapshot is being installed.
  case campaignBeforeSnapshotInstalled
  /// Breaks Raft thesis 3.4: all election timeouts are equal.
  case timeoutsNotRandom
  /// Breaks R10, R18: a candidate becomes leader before its own vote is durable.
  case ledBeforeOwnVoteDurable

  /// Breaks Raft thesis 9.6: pre-vote requests from earlier terms are processed.
  case olderPreVotesHeard

  // MARK: Replication, storage and snapshots

  /// Breaks Raft thesis 3.5: an append is accepted without checking the preceding entry.
  case previousEntryUnchecked
  /// Breaks Raft thesis 3.5: an append truncates later entries even though there is no conflict.
  case matchingTailCut
  /// Breaks Raft thesis 3.5: a follower acknowledges its whole log instead of only the matched part.
  case acknowledgesBeyondMatch
  /// Breaks Raft thesis 3.5: a rejected append counts as an acknowledgement.
  case refusedAppendCounts
  /// Breaks Raft thesis 3.3: appends from earlier terms are accepted.
  case appendsOfOlderTermsTaken
  /// Breaks Raft thesis 3.3: acknowledgements from earlier terms are counted.
  case acknowledgementsOfOlderTermsCount
  /// Breaks Raft thesis 3.8: a follower acknowledges entries before they are on disk.
  case acknowledgementBeforeDurable
  /// Breaks Raft thesis 10.2.1: the leader counts itself toward a quorum before its entries are durable.
  case leaderCountsUnwritten
  /// Breaks Raft thesis 3.6.2, figure 3.7: entries from earlier terms are committed by counting replicas.
  case olderTermsCommittedByCount
  /// Breaks Raft thesis 4.3: in a joint configuration, a single majority of the old and new voters combined commits an entry.
  case commitByUnion
  /// Breaks Raft thesis 4.3: in a joint configuration, a majority of the new voters alone commits an entry.
  case commitByIncomingHalf
  /// Breaks Raft thesis 4.2.1: learners count towards a commit.
  case learnersAcknowledge
  /// Removes a check that etcd/raft also makes. Without it, a heartbeat's commit index is not clamped to the follower's match index.
  case heartbeatCommitUnclamped
  /// Breaks Raft thesis 3.5: a follower clamps an append's commit index to its own last index instead of the last index that matches the
  /// leader's log.
  case commitClampedByOwnLog
  /// Removes a check that etcd/raft also makes. Without it, a commit index beyond the end of the log is accepted.
  case commitBeyondLogTaken
  /// Removes a check that etcd/raft also makes. Without it, the leader switches a follower to the probe state even on a stale rejection.
  case staleRefusalsHeeded
  /// After a probe, the leader resends a whole window of appends at once.
  case wholeWindowResent
  /// Breaks R11, thesis 10.2.1: a storage acknowledgement from an earlier term marks entries as stable by index, without checking their
  /// terms.
  case olderWritesCountByIndex
  /// Breaks R11, thesis 10.2.1: a storage acknowledgement marks entries as stable even though they were overwritten after the write began.
  case replacedEntriesCountAsWritten
  /// Removes a check that etcd/raft also makes. Without it, a node applies entries before it has written them to storage.
  case unwrittenEntriesApplied
  /// Breaks R19: entries are applied before the term in which they were committed is durable.
  case appliedBeforeTermDurable
  /// Breaks Raft thesis 5.2: a snapshot below the commit index is restored.
  case olderSnapshotRestored
  /// Breaks Raft thesis 5.2: a snapshot replaces a log that already contains the snapshot's last entry.
  case matchingLogRebased
  /// Removes a check that etcd/raft also makes. Without it, a node restores a snapshot even though the node is not in the snapshot's
  /// configuration.
  case snapshotOfStrangersRestored
  /// Removes the validation of messages.
  case messagesNotValidated
  /// Removes a check that etcd/raft also makes. Without it, responses from non-members are processed instead of ignored.
  case strangersHeard
  /// Removes a check that etcd/raft also makes. Without it, the uncommitted size limit is ignored.
  case uncommittedTailUnlimited
  /// Breaks Raft thesis 3.10: the leader accepts proposals during a leadership transfer.
  case proposalsDuringTransfer
  /// Breaks Raft thesis 3.10: the transfer target is told to campaign before its log has caught up.
  case transferBeforeLogComplete
  /// Removes a check that etcd/raft also makes. Without it, leadership can be transferred to a learner.
  case transferToLearner

  // MARK: Membership

  /// Breaks Raft thesis 4.1, R14.1: a configuration change is appended while another is still unapplied.
  case confChangeDespitePending
  /// Breaks R14.1: a new leader ignores unapplied configuration changes in its log.
  case inheritedConfChangesForgotten
  /// Breaks R14.1: a configuration change is appended before the leader's no-op has committed.
  case confChangeBeforeNoop
  /// Breaks Raft thesis 4.1: a change without joint consensus may add or remove several voters.
  case severalVotersAtOnce
  /// Breaks R14.2: the fast track stays open in a joint configuration.
  case fastWhileJoint
  /// Breaks R14.2: the fast track stays open with an unapplied configuration change.
  case fastDespiteConfChange
  /// Breaks R14.2: the fast track opens although a configuration change from an earlier leader is not applied yet.
  case fastDespiteInheritedConfChange
  /// Breaks R14.3: the fast track reopens before the barrier entry that follows a configuration change has committed.
  case barrierUnheeded

  // MARK: Fast votes and commits

  /// Breaks R4, R5: a duplicated vote is counted twice.
  case repeatedVoteCounts
  /// Breaks R5: the leader is counted twice, once for its vote and once for its log.
  case leaderCountedTwice
  /// Breaks R5, R11: the leader's entry counts toward a fast quorum before it is durable.
  case leaderVotesBeforeDurable
  /// Breaks R14.6: learners' fast votes are counted.
  case learnersCommitFast
  /// Breaks R5: append acknowledgements count as fast votes.
  case acknowledgementsCountAsVotes
  /// Breaks R5: an entry from an earlier term is fast-committed.
  case fastCommitOfOlderTerm
  /// Breaks R2: a node votes for the proposed value even if it holds a different self-approved entry at that index.
  case votesForWhatIsProposed
  /// Breaks R2: a node stores a self-approved entry although it has a leader-approved entry at that index.
  case coveredSlotFilled
  /// Breaks R11, content IDs: a fast proposal is sent before the node's incarnation is durable.
  case namedBeforeIncarnationDurable
  /// Breaks R11: a node saves truncated entries as self-approved entries only after it has persisted the log entries that replace them.
  case slotsWrittenAfterEntries
  /// Breaks R7: when an entry is truncated from the log, the node restores its earlier self-approved entry at that index instead of keeping
  /// the truncated entry.
  case formerSlotContentWins
  /// Breaks R15: a follower clamps an append's fast commit index to its own last index instead of the last index that matches the leader's
  /// log.
  case fastFrontierClampedByOwnLog
  /// Breaks R15: a heartbeat's fast commit index is not clamped to the follower's match index.
  case heartbeatFastUnclamped
  /// Breaks R15: a late message lowers the fast commit index.
  case fastFrontierFalls
  /// Breaks L1: a proposer moves its proposal to another index on any rejection, without waiting for the original index to commit.
  case refusalMovesProposal
  /// Breaks L5: self-approved entries are stored even beyond the fast window.
  case windowUnbounded
  /// Breaks L4: vote messages don't repeat earlier fast votes, which may have been lost.
  case votesNotRepeated
  /// Breaks L4: a node never votes for the self-approved entries that it stored before it knew the leader.
  case heldSlotsNotVotedFor
  /// Breaks L3: the leader's decision timeout never fires.
  case undecidedForEver
  /// Breaks L3: the leader doesn't decide pending indexes while the fast track is closed.
  case heldUndecidedWhileClosed
  /// Breaks L3: a classic entry is appended without first deciding pending fast-track indexes.
  case classicPassesHeld
  /// Breaks L3: the leader decides indexes during a leadership transfer.
  case decidesDuringTransfer
  /// Breaks L1: a proposer never retransmits.
  case proposalsSentOnce

  // MARK: Recovery from the entries that voters report

  /// Breaks R9: a voter reports its entries only up to the first gap in their indexes.
  case hintsCutAtGap
  /// Breaks R9: a voter doesn't report entries that it knows to be committed.
  case hintsCutAtCommit
  /// Breaks R9: a voter reports only as many entries as fit in one message.
  case hintsCutBySize
  /// Breaks R9: a candidate counts a vote before all the messages with the voter's reported entries have arrived.
  case grantCountsInParts
  /// Breaks R9: a repeated vote response doesn't report the voter's entries.
  case repeatedGrantWithoutHints
  /// Breaks R9: a candidate keeps the voters' reports from its previous campaign.
  case olderReportsKept
  /// Breaks R10: a candidate ignores its own self-approved entries during recovery.
  case ownSlotsNotRecovered
  /// Breaks R10, content IDs: recovered entries get new content IDs.
  case recoveredRenamed
  /// Breaks R12: a node votes for a candidate whose log ends before the node's last compacted index.
  case belowCompactedGranted

  // MARK: Reads

  /// Breaks Raft thesis 6.4: a read is served without a round of heartbeats.
  case readsUnconfirmed
  /// Breaks Raft thesis 6.4: when the configuration has only one voter, the leader serves a read immediately, even if the leader is not
  /// that voter or nothing has committed yet.
  case loneVoterReadsAtOnce
  /// Breaks Raft thesis 6.4: the leader serves a read before it has committed an entry in its own term.
  case readsBeforeFirstCommit
  /// Breaks R16: a read uses the classic commit index instead of the fast commit index.
  case readsAtClassicCommit
  /// Breaks Raft thesis 6.4: a single heartbeat response confirms a read.
  case oneAnswerConfirmsReads
  /// Breaks Raft thesis 6.4: a response to an earlier heartbeat confirms a read.
  case olderRoundsConfirmReads

  // MARK: Content IDs and enabling the fast track

  /// Omits a check on content IDs: different payloads with the same ID go undetected.
  case payloadsNotCompared
  /// Breaks R17: a node starts with a value of `enableFastPath` that differs from the one its storage was written with.
  case otherFastPathAccepted

  // MARK: Optional extensions

  /// Breaks E1, R5: a leader that appends eagerly counts votes for any value toward a fast commit.
  case eagerLeaderCountsAnyVote
  /// Breaks E3: a rejection reports the sender's whole log as committed.
  case rejectionOverstatesCommit
  /// Breaks E3: a proposer retries at another index when a rejection shows that the proposal's index was compacted.
  case compactedRejectionMovesProposal
  /// Breaks E2: if the votes carry only a value's content ID and the leader lacks the payload, the leader appends the value with an empty
  /// payload.
  case decidesWithoutPayload
  /// Breaks message merging: messages from different terms are merged into one.
  case mergesAcrossTerms
  /// Breaks E4: a proposal that lost its index targets another one instead of continuing on the classic track.
  case loserAimsAgain
  /// Breaks E4: a proposal is retransmitted for as long as its outcome is unknown.
  case proposalsNeverExpire
  /// Breaks E4: an expired proposal continues on the classic track, although it is not known to have lost its index.
  case expiredProposalHandedOver
  /// Breaks E5: a node votes for its stale self-approved entries, and a leader chooses its own.
  case staleSlotsCountAsFresh
  /// Breaks E5, R2: a new proposal replaces a stale self-approved entry.
  case staleSlotOverwritten
  /// Breaks E5: a new leader recovers a value that only a minority of its voters report.
  case minorityRecovered

  // MARK: Timed leases

  /// Breaks T1: a node campaigns before its promise has ended.
  case campaignDespitePromise
  /// Breaks T2: a lease starts when a heartbeat's response arrives.
  case leaseStartsAtResponse
  /// Breaks T3: a restarted node votes and campaigns at once.
  case restartForgetsPromise
  /// Breaks T4: a leader keeps its lease after it has told a successor to campaign.
  case transferKeepsLease

  // MARK: Direct commits

  /// Breaks E6.2: a proposer counts the leader's append as an acknowledgement, although the leader may not have written the entry.
  case leaderAppendAcknowledges
  /// Breaks E6.3: a proposer counts votes toward the classic quorum.
  case votesCountAsAcknowledgements
  /// Breaks E6.3: a proposer commits an index by votes before the earlier ones are committed.
  case directCommitOutOfOrder
  /// Breaks E6.3: a proposer commits an index by votes before it has the leader's entry.
  case votesCommitWithoutEntry
  /// Breaks E6.1: the leader releases an index while the fast track is closed.
  case releasesWhileClosed
  /// Breaks E6.3: a proposer counts although it has not applied an earlier configuration change.
  case countsWithLaggingConfiguration
  /// Breaks E6.4: a read index does not include the released entries.
  case readsIgnoreRelease
  /// Breaks E7.1: the leader keeps the votes for an undecided index for as long as it leads.
  case votesNeverExpire
  /// Breaks E7.2: a handover that cannot be appended or forwarded at once is dropped.
  case handoversNotHeld
  /// Breaks E7.3: a proposal's outcome is unknown as soon as any node has compacted its index.
  case compactionEndsProposal
  /// Breaks E7.3: the leader reports every proposal for a compacted index as lost.
  case compactedProposalCalledLost

  // MARK: The commit index in elections

  /// Breaks E8: vote requests and their rejections carry the fast commit index.
  case electionSharesFastCommit
  /// Breaks E8: a node takes another's commit index without comparing the entry's term.
  case sharedCommitUnmatched
  /// Breaks E8: a node takes the commit index from a pre-vote, but stays in a term below the sender's.
  case sharedCommitKeepsTerm
  /// Breaks E8: a candidate that learns of a committed, unapplied membership change goes on campaigning.
  case sharedCommitKeepsCampaign
  /// Breaks E8: a restarted node does not raise its commit index to the last membership change that it has applied.
  case appliedChangeNotRecommitted
  /// Breaks E8: a node accepts a membership change at an index that it has already applied.
  case changeAtAppliedIndexTaken
  /// Breaks E8: a leader takes the commit index from a message of an election.
  case leaderTakesSharedCommit

  // MARK: Stalls after a membership change

  /// Breaks E9.1: granted votes and pre-votes carry no commit index.
  case grantsOmitCommit
  /// Breaks E9.1: a node takes the commit index from a granted pre-vote, but stays in a term below the sender's.
  case grantedCommitKeepsTerm
  /// Breaks E9.2: the leader withholds a snapshot that does not name the receiver.
  case outgrownSnapshotWithheld
  /// Breaks E9.2: a node rejects a snapshot that does not name it.
  case outgrownSnapshotRejected
  /// Breaks E9.2: the leader sends a snapshot that does not name the receiver, but asks for no newer one.
  case newerSnapshotNotRequested
  /// Breaks E9.3: a granted pre-vote shows the commit of an earlier term's entry to a node that will not enter the sender's term.
  case grantedCommitNotHidden

  // MARK: Moved proposals

  /// Breaks E10.1: a moved entry is demoted, reported and recovered like any other.
  case movedEntryRecovered
  /// Breaks E10.4: the leader moves a proposal each time that it arrives.
  case movedTwice
  /// Breaks E10.4: a leader moves a proposal that names another term.
  case laterLeaderMoves
  /// Breaks E10.5: a proposer hands over as soon as its index is lost.
  case handoverFollowsLostIndex
  /// Breaks E10.5: a proposer hands over in a later term, before an entry of such a term is committed.
  case handoverFollowsNewTerm
  /// Breaks E10.2: a leader offers moves before a fast quorum has answered it.
  case movesOfferedWithoutQuorum
  /// Breaks E10.2 of release 0.11: a leader presumes that a silent member allows moves, although it has seen no offer.
  case silenceAllowsMoves
  /// Breaks E10.2: a leader offers moves although a member has answered without the setting.
  case movesOfferedDespiteObjection

  // MARK: Writing once

  /// Breaks E6.5: a proposer keeps its proposal in a slot without writing it.
  case ownSlotUnwritten
  /// Breaks E6.5: a proposer counts both its own vote and its own acknowledgement toward a fast quorum.
  case proposerCountedTwice

  // MARK: Resending

  /// Breaks L1: a proposer resends every waiting value on a fixed timer, whether it has proposed it fast or forwarded it.
  case wholeBacklogResent
  /// Breaks E13: a follower resends a forward without its term, so a deposed leader passes it on.
  case resentForwardHasNoTerm
  /// Breaks E13: followers resend forwards, and a restarted leader accepts one that was sent to its earlier run.
  case forwardOutlivesLeader

  // MARK: The application's habits

  /// Breaks D1: the `Ready` with a snapshot also raises the commit index.
  case snapshotWrittenWithCommit
  /// Breaks D3: a membership change counts as applied before the application has applied or rejected it.
  case changeCountedBeforeAnswer
  /// Breaks D4: a leader appends a forwarded proposal each time that it arrives.
  case repeatedForwardAppended
  /// Breaks D4: a leader takes a forwarded proposal that another has overtaken for a repeat.
  case lateForwardDropped
  /// Breaks D4: a restarted node numbers its forwarded proposals as it did before.
  case forwardNumbersReused
  /// Breaks D5: a leader's `Ready` has messages that promise its own write.
  case promisesSentWhileWriting
  /// Breaks D6: a node runs on after a heartbeat has proved that it has lost state.
  case lostStateOverlooked
  /// Breaks D6: a node takes a heartbeat's commit index without comparing the entry's term.
  case heartbeatTermUnchecked
  /// Breaks D6: a node does not store that it has lost state.
  case lostStateForgotten
  /// Breaks D7: a restarted founder commits a bootstrap that a crash has cut short.
  case tornBootstrapCommitted
  /// Breaks D7: a bootstrap erases the node's term and vote.
  case bootstrapErasesVote
  /// Breaks D7: a founder with asynchronous writes does not mark the bootstrap's last entry.
  case bootstrapDependsOnWrites
  /// Breaks D8: the application can reject the library's own membership changes.
  case ownChangeRejected
  /// Breaks D8: a restarted node takes a saved membership that is older than its snapshot's.
  case savedMembershipTrusted
  /// Breaks D8: a node does not store that the application has rejected a change.
  case rejectionForgotten
  /// Breaks D9: the answer to a read also serves a later read with the same context.
  case lateReadAnswerTaken
  /// Breaks D10: a leader sends a snapshot again while the application is still sending it.
  case slowSnapshotRepeated
  /// Breaks D11: a new leader counts none of its log toward the limit on uncommitted bytes.
  case uncommittedSizeRestarts
}
