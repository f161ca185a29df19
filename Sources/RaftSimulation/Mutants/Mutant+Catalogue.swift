extension Mutant {
  /// All mutants, in display order. The numbered mutants, such as `M4`, come first, followed by one mutant for each remaining safety check
  /// in the Raft core.
  public static let all: [Mutant] = numbered + guards + extensionGuards

  private static let numbered = quorumsAndGates + votes + recovery + compaction + membership + frontiers + identity

  private static let guards =
    electionGuards + replicationGuards + membershipGuards + fastVoteGuards + reportGuards + readGuards + identityGuards

  private static let quorumsAndGates = [
    Mutant(
      "M1", "R1", .halfIsClassicQuorum, nodes: 4, "exactly half of the voters is enough for a classic quorum",
      "the two halves of an even-sized cluster commit different values"),
    Mutant(
      "M2", "R1", .classicQuorumCommitsFast, nodes: 3, "a simple majority of votes is enough for a fast commit",
      "too few voters report the fast-committed value, so the next leader recovers another"),
    Mutant(
      "M3", "R2, R3", .leaderGateAlwaysOpen, .voterGateAlwaysOpen, nodes: 4,
      "fast votes are cast and counted without checking that the voter's log matches the leader's",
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
      "M5", "R9", .staleEntriesUnreported, nodes: 4, "a voter does not report entries that it got from earlier leaders",
      "a report from a member of a fast quorum is missing, and another value wins the recovery"),
    Mutant(
      "M6", "R8", .slotsCountAsLog, nodes: 3, "elections include slots when they compare logs",
      "a candidate without the committed entry is elected"),
    Mutant(
      "M7", "R2", .votesOfOlderTermsCount, nodes: 4, "fast votes from earlier terms are counted",
      "a value commits on the fast track although its voters no longer have it"),
    Mutant(
      "M8", "R9", .nothingReported, nodes: 4, "voters do not report their entries to the candidate",
      "a new leader does not know what the fast track committed"),
    Mutant(
      "M8b", "R10", .ownSlotWins, nodes: 4, "a new leader prefers the value in its own slot to those that the voters report",
      "a value that a majority reported is lost"),
    Mutant(
      "M9", "R2", .slotOverwritten, nodes: 3, "a newer proposal overwrites a slot", "a voter no longer has the value that it voted for"),
    Mutant(
      "M10", "R11", .voteBeforeDurable, nodes: 3, "a node sends a fast vote before the value is on its disk",
      "a crash makes the voter forget its vote"),
    Mutant(
      "M11", "R5", .fastCommitOutOfOrder, nodes: 3, "an index commits on the fast track before earlier ones do",
      "recovery stops before it reaches that index"),
  ]

  private static let recovery = [
    Mutant(
      "M12", "R10", .recoveredKeepOldTerm, nodes: 3, "a new leader keeps the old term on the entries that it recovers",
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
      "M14", "R10", .recoveryByMajorityOfAllVoters, nodes: 4, "a value is recovered only if a majority of the whole cluster reports it",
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
      "M17", "R7", .slotsAboveConflictDropped, nodes: 3, "on a conflict, a follower discards the truncated entries and its higher slots",
      "a member of a fast quorum forgets its vote"),
  ]

  private static let membership = [
    Mutant(
      "M18", "R14.3", .barrierMissing, nodes: 3, "the leader skips the no-op after a membership change",
      "fast commits resume before a quorum of the new configuration has the earlier entries"),
    Mutant(
      "M19", "R14.5", .campaignWithUnappliedConfChange, nodes: 3, "a node can campaign before it has applied a committed membership change",
      "a leader is elected by a quorum of an outdated configuration"),
    Mutant(
      "M20", "R14.4", .commitIndexStoredLate, nodes: 3, "the commit index is written to disk later than the entries",
      "after a restart a node campaigns under an obsolete configuration"),
    Mutant(
      "M21", "R13", .confChangesInSlots, nodes: 3,
      "membership changes are kept in slots, reported to candidates and recovered, as other entries are",
      "a truncated membership change is restored, and two unapplied changes in one log lead to disjoint quorums"),
  ]

  private static let frontiers = [
    Mutant(
      "M22", "R15", .fastCommitRaisesCommit, nodes: 3, "a fast commit advances the classic commit index",
      "a node acknowledges an entry that it holds with a different term, and rejects appends forever"),
    Mutant(
      "M22b-append", "R15", .appendShortcutReadsFast, nodes: 3,
      "appends below the fast commit index are acknowledged without checking that the logs match",
      "a node acknowledges an entry that it lacks"),
    Mutant(
      "M22b-snapshot", "R15", .snapshotShortcutReadsApplied, nodes: 3,
      "snapshots below the applied index are acknowledged without checking that the logs match",
      "a node acknowledges an entry that it lacks"),
    Mutant(
      "M22b-stored", "R15", .hardStateStoresFast, nodes: 3, "the fast commit index is written to disk in place of the classic one",
      "a node acknowledges an entry that it lacks"),
    Mutant(
      "M22c", "R15", .fastFrontierUnclamped, nodes: 3,
      "a follower's fast commit index can pass the last entry that is known to match the leader's",
      "a stale entry is applied"
    ),
    Mutant(
      "M22d-wipe", "R15", .snapshotWipesSlots, nodes: 3, "restoring a snapshot discards the slots after its last index",
      "a member of a fast quorum forgets its vote"),
    Mutant(
      "M22d-drop", "R12", .rebasingDropsEntries, nodes: 3, "restoring a snapshot discards the entries after its last index",
      "a member of a fast quorum forgets its vote"),
    Mutant(
      "M23", "R16", .readsBeforeNoop, nodes: 3, "reads are served once any entry from the current term commits, even before the no-op",
      "a read misses the last fast commit, because only some of the recovered entries are committed"),
  ]

  private static let identity = [
    Mutant(
      "M24", "identity", .incarnationForgotten, nodes: 3, "a node can reuse a content ID after a restart",
      "two values get the same ID, so votes for different values look the same"),
    Mutant(
      "M25", "R17", .memberWithFastPathOff, nodes: 3, "one node runs without the fast track",
      "that node becomes the leader, ignores the voters' reports and loses a fast commit"),
    Mutant(
      "M26", "R18", .voteRequestBeforeDurable, nodes: 3, "a vote request is sent before the candidate's state is durable",
      "a candidate crashes, runs again in the same term with a shorter log, and wins with a vote from before the crash"),
  ]
}
