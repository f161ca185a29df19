extension Mutant {
  static let fastVoteGuards = [
    Mutant(rule: "R4, R5", .repeatedVoteCounts, nodes: 3, "a vote that arrives twice counts twice", "too few hold what commits fast"),
    Mutant(rule: "R5", .leaderCountedTwice, nodes: 3, "the leader counts by its vote and by its log", "too few hold what commits fast"),
    Mutant(
      rule: "R5, R11", .leaderVotesBeforeDurable, nodes: 3, "the leader's log counts before it is durable",
      "a crash takes back a part of a fast quorum"),
    Mutant(
      rule: "R14.6", .learnersCommitFast, nodes: 3, "learners' votes count",
      "the voters elect a leader that does not hear of the fast commit"),
    Mutant(
      rule: "R5", .acknowledgementsCountAsVotes, nodes: 3, verdict: .safeWhereSearched, "acknowledgements count as fast votes",
      "nothing where searched: a node that has acknowledged an entry reports it as well; the rule keeps two meanings apart"),
    Mutant(
      rule: "R5", .fastCommitOfOlderTerm, nodes: 3, verdict: .safeWhereSearched, "an entry of an older term commits fast",
      "nothing where searched: no vote of the new term can be for its index (R2)"),
    Mutant(
      rule: "R2", .votesForWhatIsProposed, nodes: 3, "a node votes for what is proposed, even if its slot holds another value",
      "too few hold what commits fast"),
    Mutant(
      rule: "R2", .coveredSlotFilled, nodes: 3, "a slot is filled although an entry covers its index",
      "a node holds two values at one index, and traps when a conflict brings them together"),
    Mutant(
      rule: "R11, identity", .namedBeforeIncarnationDurable, nodes: 3, "a proposal leaves before its incarnation is durable",
      "a restarted proposer names another payload in the same way"),
    Mutant(
      rule: "R11", .slotsWrittenAfterEntries, nodes: 3, "demoted entries reach the disk later than what replaced them",
      "a crash in between loses a part of a fast quorum"),
    Mutant(
      rule: "R7", .formerSlotContentWins, nodes: 4, "a slot's former content wins over a demoted entry",
      "a leader that decided another value than it voted for reports its vote"),
    Mutant(
      rule: "R15", .fastFrontierClampedByOwnLog, nodes: 3, verdict: .safeWhereSearched,
      "a receiver clamps an append's fast frontier by its own log",
      "nothing: an append that is taken reaches to the end of the log, or of what matches"),
    Mutant(
      rule: "R15", .heartbeatFastUnclamped, nodes: 3, "a heartbeat carries the whole fast frontier", "a follower applies a stale tail"),
    Mutant(rule: "R15", .fastFrontierFalls, nodes: 3, "a late message lowers the fast frontier", "a node takes back what it has told"),
    Mutant(
      rule: "L1", .refusalMovesProposal, nodes: 3, "a refusal moves a proposal to another index", "one proposal commits at two indexes"),
    Mutant(rule: "L5", .windowUnbounded, nodes: 3, verdict: .robustnessOnly, "slots fill however far ahead", "nothing but memory"),
    Mutant(
      rule: "L4", .votesNotRepeated, nodes: 3, verdict: .livenessOnly, "votes are not repeated",
      "a lost vote is made up for by the leader's clock only"),
    Mutant(
      rule: "L4", .heldSlotsNotVotedFor, nodes: 3, verdict: .livenessOnly,
      "a node does not vote for what it held before it knew the leader",
      "the leader's clock decides what nobody votes for"),
    Mutant(
      rule: "L3", .undecidedForEver, nodes: 3, verdict: .livenessOnly, "the leader's clock decides nothing",
      "a slot without a quorum of votes waits for ever"),
    Mutant(
      rule: "L3", .heldUndecidedWhileClosed, nodes: 3, verdict: .livenessOnly,
      "the leader does not decide what is held while the fast track is closed", "what is held waits for the clock"),
    Mutant(
      rule: "L3", .classicPassesHeld, nodes: 3, verdict: .livenessOnly, "a classic entry is appended before what is held below it",
      "held proposals lose their index, and go the long way"),
    Mutant(
      rule: "L3", .decidesDuringTransfer, nodes: 3, verdict: .livenessOnly, "the leader decides while it hands its leadership over",
      "the successor never catches up under load"),
    Mutant(
      rule: "L1", .proposalsSentOnce, nodes: 3, verdict: .livenessOnly, "a proposer sends nothing again",
      "a proposal whose messages were lost is never known to be lost"),
  ]

  /// These have an effect only with the ``FastTrackOptions`` that they belong to.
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
  ]

  static let reportGuards = [
    Mutant(rule: "R9", .hintsCutAtGap, nodes: 4, "a report ends at the first gap", "the report of a part of a fast quorum is missing"),
    Mutant(
      rule: "R9", .hintsCutAtCommit, nodes: 4, "a report leaves out what is known to be committed",
      "a deposed leader does not report what it has committed fast"),
    Mutant(rule: "R9", .hintsCutBySize, nodes: 4, "a report is cut to one message", "the report of a part of a fast quorum is missing"),
    Mutant(
      rule: "R9", .grantCountsInParts, nodes: 4, "a grant counts before all of its report has come",
      "the report of a part of a fast quorum is missing"),
    Mutant(
      rule: "R9", .repeatedGrantWithoutHints, nodes: 4, "a vote that is granted again reports nothing",
      "the report of a part of a fast quorum is missing"),
    Mutant(
      rule: "R9", .olderReportsKept, nodes: 4, "reports are kept from one campaign to the next",
      "a candidate recovers what its voters held, not what they hold"),
    Mutant(
      rule: "R10", .ownSlotsNotRecovered, nodes: 3, "a candidate leaves its own slots out",
      "the report of a part of a fast quorum is missing"),
    Mutant(
      rule: "R10, identity", .recoveredRenamed, nodes: 3, "recovered entries get new names",
      "a fast commit and what it was recovered as are two values"),
    Mutant(
      rule: "R12", .belowCompactedGranted, nodes: 4, verdict: .safeWhereSearched,
      "a vote is granted to a candidate whose log ends below what is compacted",
      "nothing as long as compaction stays below the classic frontier: the candidate's log is not up to date"),
  ]
}
