import Raft
import Simulation

extension Mutant {
  static let fastVoteGuards = [
    Mutant(
      rule: "R4, R5", .repeatedVoteCounts, nodes: 3, "a fast vote that arrives twice is counted twice",
      "too few nodes hold a fast-committed value"),
    Mutant(
      rule: "R5", .leaderCountedTwice, nodes: 3, "the leader counts itself twice, once for its fast vote and once for its log entry",
      "too few nodes hold a fast-committed value"
    ),
    Mutant(
      rule: "R5, R11", .leaderVotesBeforeDurable, nodes: 3, "the leader counts its own entry before it is on disk",
      "the leader loses the entry in a crash, leaving less than a fast quorum with the value"),
    Mutant(
      rule: "R14.6", .learnersCommitFast, nodes: 3, "fast votes from learners are counted",
      "the voters elect a leader that never learns of the fast commit"),
    Mutant(
      rule: "R5", .acknowledgementsCountAsVotes, nodes: 3, verdict: .safeWhereSearched, "acknowledgements count as fast votes",
      "votes and acknowledgements get mixed (no search has found a violation, since a node also reports any entry it has acknowledged)"
    ),
    Mutant(
      rule: "R5", .fastCommitOfOlderTerm, nodes: 3, verdict: .safeWhereSearched,
      "an entry from an earlier term can commit on the fast track",
      "only R2 prevents such a commit, by ruling out votes at that index in the new term (no search has found a violation)"),
    Mutant(
      rule: "R2", .votesForWhatIsProposed, nodes: 3,
      "a node votes for a proposal even if it has a different self-approved entry at that index",
      "too few nodes hold a fast-committed value"),
    Mutant(
      rule: "R2", .coveredSlotFilled, nodes: 3, "a node stores a self-approved entry at an index where its log already has an entry",
      "a node has two values at one index, and crashes when truncation turns the log entry into a second self-approved entry"),
    Mutant(
      rule: "R11, identity", .namedBeforeIncarnationDurable, nodes: 3,
      "a node sends a proposal before its incarnation number (its start count) is on disk",
      "a restarted proposer reuses a content ID for another value"),
    Mutant(
      rule: "R11", .slotsWrittenAfterEntries, nodes: 3,
      "truncated entries are saved as self-approved entries only after their replacements are on disk",
      "a crash between the two writes loses a vote that was part of a fast quorum"),
    Mutant(
      rule: "R7", .formerSlotContentWins, nodes: 4,
      "after a truncation, a node reports an older self-approved value instead of the entry that it truncated",
      "a former leader reports the value it voted for instead of the value it chose"),
    Mutant(
      rule: "R15", .fastFrontierClampedByOwnLog, nodes: 3, verdict: .safeWhereSearched,
      "a follower caps the leader's fast commit index at its own last index instead of the last matching index",
      "the cap is looser (this is harmless, since an accepted append never leaves stale entries at the end of the log)"),
    Mutant(
      rule: "R15", .heartbeatFastUnclamped, nodes: 3, "a heartbeat's fast commit index is not capped at the follower's match index",
      "a follower applies stale entries"),
    Mutant(
      rule: "R15", .fastFrontierFalls, nodes: 3, "a late message lowers the fast commit index",
      "a node retracts a commit that it has reported"),
    Mutant(
      rule: "L1", .refusalMovesProposal, nodes: 3, "a proposer retries at another index as soon as its proposal is rejected",
      "one proposal commits at two indexes"),
    Mutant(
      rule: "L5", .windowUnbounded, nodes: 3, verdict: .robustnessOnly,
      "a node stores self-approved entries arbitrarily far beyond the end of its log",
      "nodes use more memory"),
    Mutant(
      rule: "L4", .votesNotRepeated, nodes: 3, verdict: .livenessOnly, "a node does not resend its earlier fast votes with each new vote",
      "a lost vote makes the leader wait for its timeout before choosing a value"),
    Mutant(
      rule: "L4", .heldSlotsNotVotedFor, nodes: 3, verdict: .livenessOnly,
      "a node does not vote for self-approved entries that it stored before it knew the leader",
      "the leader has to wait for its timeout before choosing a value"),
    Mutant(
      rule: "L3", .undecidedForEver, nodes: 3, verdict: .livenessOnly, "the leader never times out while waiting for fast votes",
      "the leader never chooses a value for an index that gets too few votes"),
    Mutant(
      rule: "L3", .heldUndecidedWhileClosed, nodes: 3, verdict: .livenessOnly,
      "the leader does not choose values for pending indexes while the fast track is closed",
      "proposals at those indexes are delayed until the leader times out"),
    Mutant(
      rule: "L3", .classicPassesHeld, nodes: 3, verdict: .livenessOnly,
      "the leader appends an entry on the classic track before choosing values for pending indexes",
      "pending proposals lose their indexes and must be retried"),
    Mutant(
      rule: "L3", .decidesDuringTransfer, nodes: 3, verdict: .livenessOnly, "the leader keeps choosing values during a leadership transfer",
      "the transfer target never catches up under load"),
    Mutant(
      rule: "L1", .proposalsSentOnce, nodes: 3, verdict: .livenessOnly, "a proposer never retransmits",
      "a proposal stays pending forever if its messages are lost"),
  ]

  /// Mutants of the optional fast track extensions. Each has an effect only if its option in ``OptionalSettings`` is enabled.
  static let extensionGuards: [Mutant] = [
    Mutant(
      rule: "R5", .eagerLeaderCountsAnyVote, nodes: 3,
      "a leader that appends a value before the votes arrive also counts votes for other values",
      "too few nodes hold a fast-committed value, so the next leader replaces it"),
    Mutant(
      rule: "L1", .rejectionOverstatesCommit, nodes: 3, "a rejection reports uncommitted entries as committed",
      "a proposer reports a commit that is later undone, or its proposal commits at two indexes"),
    Mutant(
      rule: "L1", .compactedRejectionMovesProposal, nodes: 3, "a proposal is retried when its index turns out to be compacted",
      "one proposal commits at two indexes"),
    Mutant(
      rule: "R4", .decidesWithoutPayload, nodes: 3, "the leader appends a value when it has only the content ID and not the payload",
      "an empty entry is committed in place of the proposed value"),
    Mutant(
      rule: "R6", .mergesAcrossTerms, nodes: 3, "messages from different terms are merged",
      "an old acknowledgement counts for a new leader's entry, which is committed without a quorum"),
    Mutant(
      rule: "E4", .loserAimsAgain, nodes: 3, verdict: .livenessOnly, "a proposal that lost its index targets another one",
      "a distant proposer keeps losing while the leader is busy"),
    Mutant(
      rule: "E4", .proposalsNeverExpire, nodes: 3, verdict: .safeWhereSearched, "a proposal is resent for as long as a partition lasts",
      "a write is applied long after its client gave up (this is still linearizable)"),
    Mutant(
      rule: "E4", .expiredProposalHandedOver, nodes: 3, "a proposal that expires is submitted again on the classic track",
      "one proposal commits at two indexes"),
    Mutant(
      rule: "E5", .staleSlotsCountAsFresh, nodes: 3, verdict: .safeWhereSearched, "a node votes for self-approved entries of any age",
      "a write is applied long after its client gave up (this is still linearizable)"),
    Mutant(
      rule: "R2, E5", .staleSlotOverwritten, nodes: 3, "a new proposal replaces a stale self-approved entry",
      "the new leader misses a report of a fast-committed value"),
    Mutant(
      rule: "E5", .minorityRecovered, nodes: 3, verdict: .safeWhereSearched,
      "a new leader recovers a value that only a minority of its voters report",
      "a write is applied long after its client gave up (this is still linearizable)"),
  ]

  static let reportGuards = [
    Mutant(
      rule: "R9", .hintsCutAtGap, nodes: 4, "a voter reports its entries only up to the first gap",
      "the new leader misses a report of a fast-committed value"),
    Mutant(
      rule: "R9", .hintsCutAtCommit, nodes: 4, "a voter's report omits entries that it knows to be committed",
      "a deposed leader does not report its own fast commits"),
    Mutant(
      rule: "R9", .hintsCutBySize, nodes: 4, "a voter reports only as many entries as fit in one message",
      "the new leader misses a report of a fast-committed value"),
    Mutant(
      rule: "R9", .grantCountsInParts, nodes: 4, "a candidate counts a vote before the voter's whole report has arrived",
      "the new leader misses a report of a fast-committed value"),
    Mutant(
      rule: "R9", .repeatedGrantWithoutHints, nodes: 4, "the reply to a repeated vote request omits the voter's entries",
      "the new leader misses a report of a fast-committed value"),
    Mutant(
      rule: "R9", .olderReportsKept, nodes: 4, "a candidate carries the voters' reports over from one campaign to the next",
      "a candidate recovers values from outdated reports"),
    Mutant(
      rule: "R10", .ownSlotsNotRecovered, nodes: 3, "a candidate ignores its own self-approved entries during recovery",
      "the new leader misses a report of a fast-committed value"),
    Mutant(
      rule: "R10, identity", .recoveredRenamed, nodes: 3, "recovered entries get new content IDs",
      "the recovered entry differs from the fast-committed one"),
    Mutant(
      rule: "R12", .belowCompactedGranted, nodes: 4, verdict: .safeWhereSearched,
      "a node votes for a candidate whose log ends before the voter's compaction point",
      "only the log comparison rejects such a candidate (that is enough unless compaction passes the classic commit index)"),
  ]
}
