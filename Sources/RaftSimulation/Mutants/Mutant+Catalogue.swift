extension Mutant {
  /// All mutants, in display order. The numbered mutants from the fast track's design come first, followed by one for each remaining safety
  /// check in the Raft core.
  public static let all: [Mutant] = numbered + guards + extensionGuards

  private static let numbered = quorumsAndGates + votes + recovery + compaction + membership + frontiers + identity

  private static let guards =
    electionGuards + replicationGuards + membershipGuards + fastVoteGuards + reportGuards + readGuards + identityGuards

  private static let quorumsAndGates = [
    Mutant(
      "M1", "R1", .halfIsClassicQuorum, nodes: 4, "half of the voters count as a classic quorum",
      "two disjoint halves of an even cluster commit different values"),
    Mutant(
      "M2", "R1", .classicQuorumCommitsFast, nodes: 3, "a classic quorum of votes commits fast",
      "too few voters report the fast-committed value, so the next leader recovers another"),
    Mutant(
      "M3", "R2, R3", .leaderGateAlwaysOpen, .voterGateAlwaysOpen, nodes: 4,
      "neither the voter nor the leader checks that they share a log prefix",
      "votes of nodes that do not share the leader's prefix commit a value that recovery cannot see"),
    Mutant(
      "M3a", "R3", .leaderGateAlwaysOpen, nodes: 3, verdict: .safeWhereSearched, "the leader commits fast before its no-op is committed",
      "nothing: the voter's check is enough, but the no-op is also the membership barrier"),
    Mutant(
      "M3b", "R2", .voterGateAlwaysOpen, nodes: 3, verdict: .safeWhereSearched,
      "a voter accepts proposals before it shares the leader's prefix",
      "nothing: the leader's check is enough"),
  ]

  private static let votes = [
    Mutant(
      "M4", "R7", .cutEntriesDropped, nodes: 3, "truncated entries are dropped",
      "a member of a fast quorum forgets its vote"),
    Mutant(
      "M5", "R9", .staleEntriesUnreported, nodes: 4, "a voter does not report its stale leader-approved entries",
      "a report from a member of a fast quorum is missing, and another value wins the recovery"),
    Mutant(
      "M6", "R8", .slotsCountAsLog, nodes: 3, "slots count when logs are compared", "a candidate without the committed entry is elected"),
    Mutant(
      "M7", "R2", .votesOfOlderTermsCount, nodes: 4, "votes of older terms count",
      "a value commits fast that its voters do not hold any more"),
    Mutant("M8", "R9", .nothingReported, nodes: 4, "voters report nothing", "a new leader does not know what was committed fast"),
    Mutant("M8b", "R10", .ownSlotWins, nodes: 4, "the candidate's own slot wins", "a value that a majority reported is lost"),
    Mutant("M9", "R2", .slotOverwritten, nodes: 3, "a newer proposal overwrites a slot", "a voter no longer holds what it voted for"),
    Mutant(
      "M10", "R11", .voteBeforeDurable, nodes: 3, "a vote is sent before its slot is durable", "a crash makes the voter forget its vote"),
    Mutant("M11", "R5", .fastCommitOutOfOrder, nodes: 3, "an index commits fast before those below it", "recovery stops below it"),
  ]

  private static let recovery = [
    Mutant(
      "M12", "R10", .recoveredKeepOldTerm, nodes: 3, "recovered entries keep their old term",
      "two logs differ in an entry of the same index and term"),
    Mutant(
      "M13a", "R10", .recoveryStopsWithoutMajority, nodes: 3, verdict: .safeWhereSearched,
      "recovery stops at the first index without a majority",
      "nothing: fast commits are in order, so nothing beyond it is committed"),
    Mutant(
      "M13b", "R10", .recoveryFillsWithoutMajority, nodes: 3, verdict: .safeWhereSearched,
      "recovery fills indexes without a majority with empty entries",
      "nothing: a value without a majority is not committed"),
    Mutant(
      "M14", "R10", .recoveryByMajorityOfAllVoters, nodes: 4, "recovery requires a majority of all voters",
      "a value that most of the responding voters reported is lost"),
    Mutant("M15", "R4", .decisionReplaced, nodes: 4, "the leader replaces what it has decided", "one index and term hold two values"),
  ]

  private static let compaction = [
    Mutant(
      "M16", "R12", .compactionBeyondCommit, .belowCompactedGranted, nodes: 4, "compaction reaches beyond the classic frontier",
      "a voter cannot report what it has compacted"),
    Mutant(
      "M17", "R7", .slotsAboveConflictDropped, nodes: 3, "slots and truncated entries above a conflict are dropped",
      "a member of a fast quorum forgets its vote"),
  ]

  private static let membership = [
    Mutant(
      "M18", "R14.3", .barrierMissing, nodes: 3, "no barrier follows a configuration change",
      "fast commits resume before a quorum of the new configuration has the earlier entries"),
    Mutant(
      "M19", "R14.5", .campaignWithUnappliedConfChange, nodes: 3, "nodes campaign with unapplied configuration changes",
      "a leader is elected by an old quorum"),
    Mutant(
      "M20", "R14.4", .commitIndexStoredLate, nodes: 3, "the commit index reaches the disk later than its entries",
      "after a restart a node campaigns under an obsolete configuration"),
    Mutant(
      "M21", "R13", .confChangesInSlots, nodes: 3, "configuration changes are demoted, reported and recovered",
      "a stale one comes back, and two unapplied ones in a log have disjoint quorums"),
  ]

  private static let frontiers = [
    Mutant(
      "M22", "R15", .fastCommitRaisesCommit, nodes: 3, "a fast commit advances the classic frontier",
      "a node acknowledges an entry that it holds with a different term, and rejects appends forever"),
    Mutant(
      "M22b-append", "R15", .appendShortcutReadsFast, nodes: 3, "appends below the fast frontier are acknowledged without a check",
      "a false acknowledgement"),
    Mutant(
      "M22b-snapshot", "R15", .snapshotShortcutReadsApplied, nodes: 3, "snapshots below the applied index are acknowledged without a check",
      "a false acknowledgement"),
    Mutant("M22b-stored", "R15", .hardStateStoresFast, nodes: 3, "the hard state stores the higher frontier", "a false acknowledgement"),
    Mutant(
      "M22c", "R15", .fastFrontierUnclamped, nodes: 3, "the fast frontier is not clamped to the last matching index",
      "a stale entry is applied"
    ),
    Mutant(
      "M22d-wipe", "R15", .snapshotWipesSlots, nodes: 3, "a snapshot wipes the slots above it",
      "a member of a fast quorum forgets its vote"),
    Mutant(
      "M22d-drop", "R12", .rebasingDropsEntries, nodes: 3, "restoring a snapshot drops the entries above it",
      "a member of a fast quorum forgets its vote"),
    Mutant(
      "M23", "R16", .readsBeforeNoop, nodes: 3, "reads are served as soon as any entry of the term is committed",
      "a recovered batch that arrives in parts hides the last fast commit from a read"),
  ]

  private static let identity = [
    Mutant(
      "M24", "identity", .incarnationForgotten, nodes: 3, "content IDs have no durable incarnation",
      "a restarted proposer reuses a content ID for another payload, and equal votes differ"),
    Mutant(
      "M25", "R17", .memberWithFastPathOff, nodes: 3, "one member has the fast path off",
      "it ignores the voters' reports, and a fast commit is lost"),
    Mutant(
      "M26", "R18", .voteRequestBeforeDurable, nodes: 3, "a vote request is sent before the candidate's state is durable",
      "a candidate forgets that it asked, campaigns in the same term with a shorter log, and wins with a vote granted before the crash"),
  ]
}
