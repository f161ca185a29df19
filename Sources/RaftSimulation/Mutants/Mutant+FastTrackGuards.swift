extension Mutant {
  static let fastVoteGuards = [
    Mutant(
      rule: "R4, R5", .repeatedVoteCounts, nodes: 3, "a vote that arrives twice counts twice", "too few nodes hold a fast-committed value"),
    Mutant(
      rule: "R5", .leaderCountedTwice, nodes: 3, "the leader counts twice, for its vote and for its log",
      "too few nodes hold a fast-committed value"
    ),
    Mutant(
      rule: "R5, R11", .leaderVotesBeforeDurable, nodes: 3, "the leader's log counts before it is durable",
      "a crash removes a member from a fast quorum"),
    Mutant(
      rule: "R14.6", .learnersCommitFast, nodes: 3, "learners' votes count",
      "the voters elect a leader that does not hear of the fast commit"),
    Mutant(
      rule: "R5", .acknowledgementsCountAsVotes, nodes: 3, verdict: .safeWhereSearched, "acknowledgements count as fast votes",
      "nothing found by any search: a node that has acknowledged an entry reports it as well; the rule only keeps votes and acknowledgements distinct"
    ),
    Mutant(
      rule: "R5", .fastCommitOfOlderTerm, nodes: 3, verdict: .safeWhereSearched, "an entry of an older term commits fast",
      "nothing found by any search: no vote of the new term can be for its index (R2)"),
    Mutant(
      rule: "R2", .votesForWhatIsProposed, nodes: 3, "a node votes for what is proposed, even if its slot holds another value",
      "too few nodes hold a fast-committed value"),
    Mutant(
      rule: "R2", .coveredSlotFilled, nodes: 3, "a slot is filled although an entry covers its index",
      "a node holds two values at one index, and traps when a conflict brings them together"),
    Mutant(
      rule: "R11, identity", .namedBeforeIncarnationDurable, nodes: 3, "a proposal is sent before its incarnation is durable",
      "a restarted proposer reuses a content ID for another payload"),
    Mutant(
      rule: "R11", .slotsWrittenAfterEntries, nodes: 3, "demoted entries reach the disk later than what replaced them",
      "a crash in between loses a part of a fast quorum"),
    Mutant(
      rule: "R7", .formerSlotContentWins, nodes: 4, "a slot's old content takes precedence over a demoted entry",
      "a former leader reports its vote instead of the value that it decided"),
    Mutant(
      rule: "R15", .fastFrontierClampedByOwnLog, nodes: 3, verdict: .safeWhereSearched,
      "a receiver clamps an append's fast frontier by its own log",
      "nothing: an accepted append never leaves a stale tail"),
    Mutant(
      rule: "R15", .heartbeatFastUnclamped, nodes: 3, "a heartbeat carries the whole fast frontier", "a follower applies a stale tail"),
    Mutant(
      rule: "R15", .fastFrontierFalls, nodes: 3, "a late message lowers the fast frontier", "a node retracts a commit that it has reported"),
    Mutant(
      rule: "L1", .refusalMovesProposal, nodes: 3, "a refusal moves a proposal to another index", "one proposal commits at two indexes"),
    Mutant(
      rule: "L5", .windowUnbounded, nodes: 3, verdict: .robustnessOnly, "slots are filled at any distance from the log",
      "only more memory is used"),
    Mutant(
      rule: "L4", .votesNotRepeated, nodes: 3, verdict: .livenessOnly, "votes are not repeated",
      "a lost vote delays the decision until the leader's timeout"),
    Mutant(
      rule: "L4", .heldSlotsNotVotedFor, nodes: 3, verdict: .livenessOnly,
      "a node does not vote for what it held before it knew the leader",
      "the index waits for the leader's timeout"),
    Mutant(
      rule: "L3", .undecidedForEver, nodes: 3, verdict: .livenessOnly, "the leader never decides an overdue index",
      "a slot without a quorum of votes waits forever"),
    Mutant(
      rule: "L3", .heldUndecidedWhileClosed, nodes: 3, verdict: .livenessOnly,
      "the leader does not decide pending indexes while the fast track is closed", "they wait for the leader's timeout"),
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
    Mutant(rule: "R9", .hintsCutAtGap, nodes: 4, "a report ends at the first gap", "a report from a member of a fast quorum is missing"),
    Mutant(
      rule: "R9", .hintsCutAtCommit, nodes: 4, "a report leaves out what is known to be committed",
      "a deposed leader does not report what it has committed fast"),
    Mutant(
      rule: "R9", .hintsCutBySize, nodes: 4, "a report is truncated to one message", "a report from a member of a fast quorum is missing"),
    Mutant(
      rule: "R9", .grantCountsInParts, nodes: 4, "a vote counts before all parts of its report have arrived",
      "a report from a member of a fast quorum is missing"),
    Mutant(
      rule: "R9", .repeatedGrantWithoutHints, nodes: 4, "a vote that is granted again reports nothing",
      "a report from a member of a fast quorum is missing"),
    Mutant(
      rule: "R9", .olderReportsKept, nodes: 4, "reports are kept from one campaign to the next",
      "a candidate recovers what its voters held, not what they hold"),
    Mutant(
      rule: "R10", .ownSlotsNotRecovered, nodes: 3, "a candidate leaves its own slots out",
      "a report from a member of a fast quorum is missing"),
    Mutant(
      rule: "R10, identity", .recoveredRenamed, nodes: 3, "recovered entries get new content IDs",
      "the recovered entry differs from the fast-committed one"),
    Mutant(
      rule: "R12", .belowCompactedGranted, nodes: 4, verdict: .safeWhereSearched,
      "a vote is granted to a candidate whose log ends below what is compacted",
      "nothing as long as compaction stays below the classic frontier: the candidate's log is not up to date"),
  ]
}
