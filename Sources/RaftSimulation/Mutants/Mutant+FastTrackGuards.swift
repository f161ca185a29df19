extension Mutant {
  static let fastVoteGuards = [
    Mutant(
      rule: "R4, R5", .repeatedVoteCounts, nodes: 3, "a vote that arrives twice counts twice", "too few nodes hold a fast-committed value"),
    Mutant(
      rule: "R5", .leaderCountedTwice, nodes: 3, "the leader counts twice, for its vote and for its log",
      "too few nodes hold a fast-committed value"
    ),
    Mutant(
      rule: "R5, R11", .leaderVotesBeforeDurable, nodes: 3, "the leader counts its own entry before it is on disk",
      "a crash removes a member from a fast quorum"),
    Mutant(
      rule: "R14.6", .learnersCommitFast, nodes: 3, "learners' votes count",
      "the voters elect a leader that never learns of the fast commit"),
    Mutant(
      rule: "R5", .acknowledgementsCountAsVotes, nodes: 3, verdict: .safeWhereSearched, "acknowledgements count as fast votes",
      "nothing found by any search: a node that has acknowledged an entry reports it as well; the rule only keeps votes and acknowledgements distinct"
    ),
    Mutant(
      rule: "R5", .fastCommitOfOlderTerm, nodes: 3, verdict: .safeWhereSearched, "an entry from an older term commits on the fast track",
      "nothing found by any search: no node can vote at that index in the new term (R2)"),
    Mutant(
      rule: "R2", .votesForWhatIsProposed, nodes: 3, "a node votes for the proposed value even if its slot holds another value",
      "too few nodes hold a fast-committed value"),
    Mutant(
      rule: "R2", .coveredSlotFilled, nodes: 3, "a slot is filled although the log already has an entry at that index",
      "a node holds two values at one index, and crashes when a conflict moves the log entry into the occupied slot"),
    Mutant(
      rule: "R11, identity", .namedBeforeIncarnationDurable, nodes: 3,
      "a proposal is sent before the proposer's incarnation number is on disk",
      "a restarted proposer reuses a content ID for another payload"),
    Mutant(
      rule: "R11", .slotsWrittenAfterEntries, nodes: 3, "demoted entries reach the disk later than the entries that replaced them",
      "a crash between the two writes loses a vote that was part of a fast quorum"),
    Mutant(
      rule: "R7", .formerSlotContentWins, nodes: 4,
      "when a conflict moves an entry from the log to an occupied slot, the slot keeps its old value",
      "a former leader reports its vote instead of the value that it decided"),
    Mutant(
      rule: "R15", .fastFrontierClampedByOwnLog, nodes: 3, verdict: .safeWhereSearched,
      "a follower caps an append's fast commit index at the end of its own log",
      "nothing: an accepted append never leaves stale entries at the end of the log"),
    Mutant(
      rule: "R15", .heartbeatFastUnclamped, nodes: 3, "a heartbeat's fast commit index is not capped at the follower's match index",
      "a follower applies stale entries"),
    Mutant(
      rule: "R15", .fastFrontierFalls, nodes: 3, "a late message lowers the fast commit index",
      "a node retracts a commit that it has reported"),
    Mutant(
      rule: "L1", .refusalMovesProposal, nodes: 3, "a proposer moves to another index as soon as its proposal is refused",
      "one proposal commits at two indexes"),
    Mutant(
      rule: "L5", .windowUnbounded, nodes: 3, verdict: .robustnessOnly, "slots are filled at any distance from the log",
      "nodes use more memory, but nothing breaks"),
    Mutant(
      rule: "L4", .votesNotRepeated, nodes: 3, verdict: .livenessOnly, "votes are not repeated",
      "a lost vote delays the decision until the leader's timeout"),
    Mutant(
      rule: "L4", .heldSlotsNotVotedFor, nodes: 3, verdict: .livenessOnly,
      "a node does not vote for slots that it filled before it knew the leader",
      "the index waits for the leader's timeout"),
    Mutant(
      rule: "L3", .undecidedForEver, nodes: 3, verdict: .livenessOnly, "the leader never decides an overdue index",
      "a slot without a quorum of votes waits forever"),
    Mutant(
      rule: "L3", .heldUndecidedWhileClosed, nodes: 3, verdict: .livenessOnly,
      "the leader does not decide pending indexes while the fast track is closed", "those indexes wait for the leader's timeout"),
    Mutant(
      rule: "L3", .classicPassesHeld, nodes: 3, verdict: .livenessOnly,
      "a classic entry is appended before the pending indexes are decided",
      "pending proposals lose their indexes and must be retried"),
    Mutant(
      rule: "L3", .decidesDuringTransfer, nodes: 3, verdict: .livenessOnly, "the leader decides during a leadership transfer",
      "the successor never catches up under load"),
    Mutant(
      rule: "L1", .proposalsSentOnce, nodes: 3, verdict: .livenessOnly, "a proposer never retransmits",
      "a proposal whose messages were lost never gets an outcome"),
  ]

  /// Mutants of the optional fast track extensions. Each has an effect only if its option in ``FastTrackOptions`` is enabled.
  static let extensionGuards: [Mutant] = [
    Mutant(
      rule: "R5", .eagerLeaderCountsAnyVote, nodes: 3, "an eager leader counts votes for other values",
      "too few nodes hold a fast-committed value, so the next leader replaces it"),
    Mutant(
      rule: "L1", .rejectionOverstatesCommit, nodes: 3, "a rejection reports uncommitted entries as committed",
      "a proposer reports a commit that is later undone, or its proposal commits at two indexes"),
    Mutant(
      rule: "L1", .compactedRejectionMovesProposal, nodes: 3, "a proposal is retried when its index turns out to be compacted",
      "one proposal commits at two indexes"),
    Mutant(
      rule: "R4", .decidesWithoutPayload, nodes: 3, "the leader appends a value that it knows only by its content ID",
      "an empty entry is committed in place of the proposed value"),
    Mutant(
      rule: "R6", .mergesAcrossTerms, nodes: 3, "messages from different terms are merged",
      "an old acknowledgement counts for a new leader's entry, which is committed without a quorum"),
  ]

  static let reportGuards = [
    Mutant(
      rule: "R9", .hintsCutAtGap, nodes: 4, "a voter's report ends at the first empty slot",
      "a report from a member of a fast quorum is missing"),
    Mutant(
      rule: "R9", .hintsCutAtCommit, nodes: 4, "a voter's report omits entries that it knows to be committed",
      "a deposed leader does not report its own fast commits"),
    Mutant(
      rule: "R9", .hintsCutBySize, nodes: 4, "a report is truncated to one message", "a report from a member of a fast quorum is missing"),
    Mutant(
      rule: "R9", .grantCountsInParts, nodes: 4, "a vote counts before all parts of its report have arrived",
      "a report from a member of a fast quorum is missing"),
    Mutant(
      rule: "R9", .repeatedGrantWithoutHints, nodes: 4, "the reply to a repeated vote request omits the voter's entries",
      "a report from a member of a fast quorum is missing"),
    Mutant(
      rule: "R9", .olderReportsKept, nodes: 4, "reports are kept from one campaign to the next",
      "a candidate recovers values from outdated reports"),
    Mutant(
      rule: "R10", .ownSlotsNotRecovered, nodes: 3, "a candidate ignores its own slots during recovery",
      "a report from a member of a fast quorum is missing"),
    Mutant(
      rule: "R10, identity", .recoveredRenamed, nodes: 3, "recovered entries get new content IDs",
      "the recovered entry differs from the fast-committed one"),
    Mutant(
      rule: "R12", .belowCompactedGranted, nodes: 4, verdict: .safeWhereSearched,
      "a node votes for a candidate whose log ends before the voter's compaction point",
      "nothing as long as compaction stays below the classic commit index: such a candidate's log is not up to date anyway"),
  ]
}
