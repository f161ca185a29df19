extension Mutant {
  /// All mutants, in display order. The numbered mutants, such as `M4`, come first, followed by one mutant for each remaining safety check
  /// in the Raft core.
  public static let all: [Mutant] = numbered + guards + extensionGuards

  private static let numbered = quorumsAndGates + votes + recovery + compaction + membership + frontiers + identity

  private static let guards =
    electionGuards + replicationGuards + membershipGuards + fastVoteGuards + reportGuards + readGuards + identityGuards

  private static let quorumsAndGates = [
    Mutant(
      "M1", "R1", .halfIsClassicQuorum, nodes: 4, "half of the voters count as a classic quorum",
      "two disjoint halves of an even cluster commit different values"),
    Mutant(
      "M2", "R1", .classicQuorumCommitsFast, nodes: 3, "a simple majority of votes is enough for a fast commit",
      "too few voters report the fast-committed value, so the next leader recovers another"),
    Mutant(
      "M3", "R2, R3", .leaderGateAlwaysOpen, .voterGateAlwaysOpen, nodes: 4,
      "neither the voter nor the leader checks that they share a log prefix",
      "nodes whose logs differ from the leader's help commit a value that recovery then misses"),
    Mutant(
      "M3a", "R3", .leaderGateAlwaysOpen, nodes: 3, verdict: .safeWhereSearched,
      "the leader uses the fast track before its no-op is committed",
      "nothing: the voter's check is enough, but the no-op is also the membership barrier"),
    Mutant(
      "M3b", "R2", .voterGateAlwaysOpen, nodes: 3, verdict: .safeWhereSearched,
      "a voter accepts proposals before its log matches the leader's",
      "nothing: the leader's check is enough"),
  ]

  private static let votes = [
    Mutant(
      "M4", "R7", .cutEntriesDropped, nodes: 3, "truncated entries are dropped instead of being moved to slots",
      "a member of a fast quorum forgets its vote"),
    Mutant(
      "M5", "R9", .staleEntriesUnreported, nodes: 4, "a voter does not report its stale leader-approved entries",
      "a report from a member of a fast quorum is missing, and another value wins the recovery"),
    Mutant(
      "M6", "R8", .slotsCountAsLog, nodes: 3, "slots count when logs are compared", "a candidate without the committed entry is elected"),
    Mutant(
      "M7", "R2", .votesOfOlderTermsCount, nodes: 4, "votes of older terms count",
      "a value commits on the fast track although its voters no longer have it"),
    Mutant(
      "M8", "R9", .nothingReported, nodes: 4, "voters do not report their entries to the candidate",
      "a new leader does not know what the fast track committed"),
    Mutant(
      "M8b", "R10", .ownSlotWins, nodes: 4, "recovery prefers the value in the candidate's own slot",
      "a value that a majority reported is lost"),
    Mutant(
      "M9", "R2", .slotOverwritten, nodes: 3, "a newer proposal overwrites a slot", "a voter no longer has the value that it voted for"),
    Mutant(
      "M10", "R11", .voteBeforeDurable, nodes: 3, "a vote is sent before its slot is durable", "a crash makes the voter forget its vote"),
    Mutant(
      "M11", "R5", .fastCommitOutOfOrder, nodes: 3, "an index commits on the fast track before earlier ones do",
      "recovery stops before it reaches that index"),
  ]

  private static let recovery = [
    Mutant(
      "M12", "R10", .recoveredKeepOldTerm, nodes: 3, "recovered entries keep their old term",
      "two logs have different entries with the same index and term"),
    Mutant(
      "M13a", "R10", .recoveryStopsWithoutMajority, nodes: 3, verdict: .safeWhereSearched,
      "recovery stops at the first index without a majority",
      "nothing: fast commits happen in order, so no later index is committed"),
    Mutant(
      "M13b", "R10", .recoveryFillsWithoutMajority, nodes: 3, verdict: .safeWhereSearched,
      "recovery fills indexes without a majority with empty entries",
      "nothing: a value without a majority is not committed"),
    Mutant(
      "M14", "R10", .recoveryByMajorityOfAllVoters, nodes: 4, "recovery requires a majority of all voters",
      "a value that most of the responding voters reported is lost"),
    Mutant(
      "M15", "R4", .decisionReplaced, nodes: 4, "the leader replaces a value that it has already chosen",
      "two values get the same index and term"),
  ]

  private static let compaction = [
    Mutant(
      "M16", "R12", .compactionBeyondCommit, .belowCompactedGranted, nodes: 4, "compaction goes beyond the classic commit index",
      "a voter cannot report the entries that it has compacted"),
    Mutant(
      "M17", "R7", .slotsAboveConflictDropped, nodes: 3, "slots and truncated entries above a conflict are dropped",
      "a member of a fast quorum forgets its vote"),
  ]

  private static let membership = [
    Mutant(
      "M18", "R14.3", .barrierMissing, nodes: 3, "no barrier no-op follows a configuration change",
      "fast commits resume before a quorum of the new configuration has the earlier entries"),
    Mutant(
      "M19", "R14.5", .campaignWithUnappliedConfChange, nodes: 3, "nodes campaign with unapplied configuration changes",
      "a leader is elected by a quorum of an outdated configuration"),
    Mutant(
      "M20", "R14.4", .commitIndexStoredLate, nodes: 3, "the commit index is written to disk later than the entries",
      "after a restart a node campaigns under an obsolete configuration"),
    Mutant(
      "M21", "R13", .confChangesInSlots, nodes: 3, "configuration changes are moved to slots, reported and recovered like other entries",
      "a stale change comes back, and two unapplied changes in one log lead to disjoint quorums"),
  ]

  private static let frontiers = [
    Mutant(
      "M22", "R15", .fastCommitRaisesCommit, nodes: 3, "a fast commit advances the classic commit index",
      "a node acknowledges an entry that it holds with a different term, and rejects appends forever"),
    Mutant(
      "M22b-append", "R15", .appendShortcutReadsFast, nodes: 3, "appends below the fast frontier are acknowledged without a check",
      "a node acknowledges an entry that it lacks"),
    Mutant(
      "M22b-snapshot", "R15", .snapshotShortcutReadsApplied, nodes: 3, "snapshots below the applied index are acknowledged without a check",
      "a node acknowledges an entry that it lacks"),
    Mutant(
      "M22b-stored", "R15", .hardStateStoresFast, nodes: 3, "the hard state stores the fast frontier as its commit index",
      "a node acknowledges an entry that it lacks"),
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
      "a read misses the last fast commit, because only some of the recovered entries are committed"),
  ]

  private static let identity = [
    Mutant(
      "M24", "identity", .incarnationForgotten, nodes: 3, "content IDs have no durable incarnation",
      "a restarted proposer reuses a content ID for another payload, so votes for different values look the same"),
    Mutant(
      "M25", "R17", .memberWithFastPathOff, nodes: 3, "one member has the fast track disabled",
      "it ignores the voters' reports, and a fast commit is lost"),
    Mutant(
      "M26", "R18", .voteRequestBeforeDurable, nodes: 3, "a vote request is sent before the candidate's state is durable",
      "a candidate forgets that it asked, campaigns in the same term with a shorter log, and wins with a vote granted before the crash"),
  ]
}
