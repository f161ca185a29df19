import Exploration
import Raft
import Runs
import Simulation

/// The bounds and starting point of a search that tests one mutant.
package struct MutantSearch: Hashable, Sendable {
  /// The mutant under test.
  package let mutant: Mutant
  /// The limits of the search.
  package let bounds: ExplorationBounds
  /// The number of steps in the shortest counterexample found on an abstract model of the protocol, or nil if none is known.
  package let stepsKnown: Int?

  /// The steps to run before the search starts. Empty if the search can reach the counterexample from the initial state.
  package let prefix: [ScheduleStep]

  /// Creates a search for the mutant that disables exactly `rules`. That mutant must exist.
  init(
    _ rules: BrokenRule..., nodes: Int, indexes: Int, log: Int, terms: Int, crashes: Int = 0, compactions: Int = 0,
    change: PlannedChange? = nil,
    stepsKnown: Int? = nil, slowDisks: Bool = false, classic: Bool = false, reads: Bool = false, behind prefix: [ScheduleStep] = []
  ) {
    guard let mutant = Mutant.all.first(where: { $0.rules == rules }) else { preconditionFailure("there is no mutant \(rules)") }
    self.mutant = mutant
    self.stepsKnown = stepsKnown
    self.prefix = prefix
    var bounds = ExplorationBounds(
      nodeCount: nodes, userIndexMax: indexes, indexMax: log, termMax: terms, crashesMax: crashes, compactionsMax: compactions,
      change: change)
    bounds.hasSlowDisks = slowDisks
    bounds.isClassic = classic
    bounds.hasReads = reads
    self.bounds = bounds
  }

  /// The name of the scenario that demonstrates the mutant's violation.
  package var scenarioName: String { mutant.scenarioName }
}

extension MutantSearch {
  /// All predefined searches. If a mutant has several, its scenario is generated from the first.
  package static let all: [MutantSearch] = unsafe + direct + sharedCommit + moves + safe

  private static let unsafe = [
    MutantSearch(.halfIsClassicQuorum, nodes: 4, indexes: 2, log: 4, terms: 3, stepsKnown: 6),
    MutantSearch(.classicQuorumCommitsFast, nodes: 3, indexes: 2, log: 4, terms: 3, stepsKnown: 8),
    MutantSearch(.leaderGateAlwaysOpen, .voterGateAlwaysOpen, nodes: 4, indexes: 2, log: 4, terms: 3, stepsKnown: 14),
    MutantSearch(.cutEntriesDropped, nodes: 3, indexes: 3, log: 4, terms: 3, stepsKnown: 17),
    MutantSearch(.cutEntriesDropped, nodes: 4, indexes: 3, log: 4, terms: 3, stepsKnown: 20, behind: twoFastCommits),
    MutantSearch(.staleEntriesUnreported, nodes: 4, indexes: 3, log: 4, terms: 3, stepsKnown: 20, behind: twoFastCommits),
    MutantSearch(.slotsCountAsLog, nodes: 3, indexes: 2, log: 4, terms: 3, stepsKnown: 7),
    MutantSearch(.votesOfOlderTermsCount, nodes: 4, indexes: 3, log: 4, terms: 4, stepsKnown: 19, behind: votedAndOverruled),
    MutantSearch(.nothingReported, nodes: 4, indexes: 2, log: 4, terms: 3, stepsKnown: 10),
    MutantSearch(.ownSlotWins, nodes: 4, indexes: 2, log: 4, terms: 3, stepsKnown: 11),
    MutantSearch(.slotOverwritten, nodes: 3, indexes: 2, log: 4, terms: 3, stepsKnown: 9),
    MutantSearch(.slotOverwritten, nodes: 4, indexes: 2, log: 4, terms: 3, stepsKnown: 11),
    MutantSearch(.voteBeforeDurable, nodes: 3, indexes: 2, log: 4, terms: 3, crashes: 1, stepsKnown: 10),
    MutantSearch(.voteBeforeDurable, nodes: 4, indexes: 2, log: 4, terms: 3, crashes: 1, stepsKnown: 12),
    MutantSearch(.fastCommitOutOfOrder, nodes: 3, indexes: 3, log: 5, terms: 3, stepsKnown: 10),
    MutantSearch(.fastCommitOutOfOrder, nodes: 4, indexes: 3, log: 5, terms: 3, stepsKnown: 12),
    MutantSearch(.recoveredKeepOldTerm, nodes: 3, indexes: 2, log: 4, terms: 3, stepsKnown: 10),
    MutantSearch(.recoveredKeepOldTerm, nodes: 4, indexes: 2, log: 4, terms: 3, stepsKnown: 14),
    MutantSearch(.recoveryByMajorityOfAllVoters, nodes: 4, indexes: 2, log: 4, terms: 3, stepsKnown: 11),
    MutantSearch(.decisionReplaced, nodes: 4, indexes: 2, log: 4, terms: 3, stepsKnown: 10),
    MutantSearch(
      .compactionBeyondCommit, .belowCompactedGranted, nodes: 4, indexes: 3, log: 4, terms: 3, compactions: 1, stepsKnown: 18,
      behind: compactedByOldLeader),
    MutantSearch(.slotsAboveConflictDropped, nodes: 3, indexes: 3, log: 4, terms: 3, stepsKnown: 17),
    MutantSearch(.slotsAboveConflictDropped, nodes: 4, indexes: 3, log: 4, terms: 3, stepsKnown: 20, behind: twoFastCommits),
    MutantSearch(.barrierMissing, nodes: 4, indexes: 3, log: 4, terms: 3, change: .promote, stepsKnown: 14),
    MutantSearch(.fastCommitRaisesCommit, nodes: 3, indexes: 2, log: 4, terms: 3, stepsKnown: 8),
    MutantSearch(.appendShortcutReadsFast, nodes: 3, indexes: 2, log: 4, terms: 3, stepsKnown: 8),
    MutantSearch(.snapshotShortcutReadsApplied, nodes: 3, indexes: 2, log: 4, terms: 3, compactions: 1, stepsKnown: 9),
    MutantSearch(.hardStateStoresFast, nodes: 3, indexes: 2, log: 4, terms: 3, crashes: 1, stepsKnown: 9),
    MutantSearch(.fastFrontierUnclamped, nodes: 3, indexes: 2, log: 4, terms: 3, stepsKnown: 6),
    MutantSearch(.snapshotWipesSlots, nodes: 3, indexes: 3, log: 4, terms: 3, compactions: 1, stepsKnown: 11),
    MutantSearch(.rebasingDropsEntries, nodes: 3, indexes: 3, log: 4, terms: 3, compactions: 1, stepsKnown: 17),
    MutantSearch(.readsBeforeNoop, nodes: 3, indexes: 3, log: 4, terms: 2, reads: true),
    MutantSearch(.voteRequestBeforeDurable, nodes: 3, indexes: 2, log: 4, terms: 2, crashes: 1, slowDisks: true),
    MutantSearch(.voteRequestBeforeDurable, nodes: 3, indexes: 2, log: 4, terms: 2, crashes: 1, slowDisks: true, classic: true),
  ]

  private static let direct: [MutantSearch] = [
    MutantSearch(.readsIgnoreRelease, nodes: 3, indexes: 2, log: 4, terms: 2, reads: true),
    MutantSearch(.votesCountAsAcknowledgements, nodes: 3, indexes: 2, log: 4, terms: 2),
    MutantSearch(.leaderAppendAcknowledges, nodes: 3, indexes: 2, log: 4, terms: 2, crashes: 1, slowDisks: true),
    MutantSearch(.directCommitOutOfOrder, nodes: 3, indexes: 3, log: 4, terms: 2),
    MutantSearch(.votesCommitWithoutEntry, nodes: 4, indexes: 2, log: 4, terms: 2),
    MutantSearch(.releasesWhileClosed, nodes: 4, indexes: 3, log: 4, terms: 2, change: .promote, behind: proposedBehindChange),
    MutantSearch(.countsWithLaggingConfiguration, nodes: 3, indexes: 6, log: 7, terms: 2, change: .joint, behind: grownToThree),
  ]

  private static let sharedCommit: [MutantSearch] = [
    MutantSearch(.electionSharesFastCommit, nodes: 5, indexes: 2, log: 4, terms: 3, behind: fastCommitShared),
    MutantSearch(.sharedCommitUnmatched, nodes: 3, indexes: 2, log: 4, terms: 3, behind: unreplicatedAndDeposed),
  ]

  private static let moves: [MutantSearch] = [
    MutantSearch(.movedEntryRecovered, nodes: 5, indexes: 2, log: 4, terms: 3, behind: movedAndRecovered),
    MutantSearch(.movedTwice, nodes: 3, indexes: 2, log: 4, terms: 2),
    MutantSearch(.laterLeaderMoves, nodes: 3, indexes: 2, log: 4, terms: 2),
    MutantSearch(.handoverFollowsLostIndex, nodes: 3, indexes: 2, log: 4, terms: 2),
    MutantSearch(.handoverFollowsNewTerm, nodes: 3, indexes: 2, log: 4, terms: 2),
  ]

  /// Opening steps for five nodes: S1 moves y, and only S2 gets that entry. S3 recovers y at its own index, and S4 gets only that. S4
  /// then asks S1 and S2 for their votes.
  private static let movedAndRecovered: [ScheduleStep] = [
    .propose(1, index: 2, value: 0), .propose(1, index: 2, value: 1), .propose(3, index: 2, value: 1), .propose(4, index: 2, value: 1),
    .replicate(term: 1, behind: 1, through: 3, to: 2), .campaign(3), .answer(4, candidate: 3), .answer(5, candidate: 3),
    .win(3, grants: [4, 5]), .replicate(term: 2, behind: 1, through: 2, to: 4), .campaign(4), .answer(1, candidate: 4),
    .answer(2, candidate: 4),
  ].map { ScheduleStep($0) }

  /// Opening steps for five nodes: x commits on the fast track, S2 learns of that and asks S1 for its vote, and S3, whose log lacks x,
  /// collects a quorum of votes.
  private static let fastCommitShared: [ScheduleStep] =
    [1, 2, 3, 4].map { ScheduleStep(.propose($0, index: 2, value: 0)) }
    + [
      .replicate(term: 1, behind: 1, through: 2, to: 2), .campaign(2), .answer(1, candidate: 2), .campaign(3), .answer(4, candidate: 3),
      .answer(5, candidate: 3),
    ].map { ScheduleStep($0) }

  /// Opening steps in which S1 appends x without replicating it, and S3 elects S2.
  private static let unreplicatedAndDeposed: [ScheduleStep] = [
    .propose(1, index: 2, value: 0), .decide(1), .campaign(2), .answer(3, candidate: 2), .win(2, grants: [3]),
  ].map { ScheduleStep($0) }

  /// Opening steps in which the leader appends a value right after a membership change, and the joining node votes for it.
  private static let proposedBehindChange: [ScheduleStep] = [
    .change(leader: 1), .propose(1, index: 3, value: 0), .propose(4, index: 3, value: 0),
  ].map { ScheduleStep($0) }

  /// Opening steps in which one voter becomes three, through a joint configuration. Each change and each barrier is committed in turn.
  private static let grownToThree: [ScheduleStep] = [
    .change(leader: 1), .replicate(term: 1, behind: 1, through: 3, to: 2), .change(leader: 1),
    .replicate(term: 1, behind: 3, through: 4, to: 2), .replicate(term: 1, behind: 4, through: 5, to: 2),
  ].map { ScheduleStep($0) }

  /// Opening steps for four nodes: x is committed on the fast track at indexes 2 and 3. All three followers hold x at index 2, and two of
  /// them hold x at index 3.
  private static let twoFastCommits: [ScheduleStep] = [2, 3].flatMap { index in
    [2, 3, 4].map { ScheduleStep(.propose($0, index: index, value: $0 == 4 && index == 3 ? 1 : 0)) }
  }

  /// Opening steps that extend `twoFastCommits`. S2 campaigns, and S3 and S4 grant their votes, reporting their self-approved entries at
  /// both indexes. The old leader, S1, then compacts the entries that were committed on the fast track.
  private static let compactedByOldLeader =
    twoFastCommits + [.campaign(2), .answer(4, candidate: 2), .answer(3, candidate: 2), .compact(1)].map { ScheduleStep($0) }

  /// Opening steps that leave stale fast votes in flight. While S1 leads, S2 and S3 vote for x at index 3 and S4 votes for y. S2 then
  /// campaigns and hears from S1 and S4, so x and y tie and S2 may choose y. The votes for x are addressed to S1, so they can only be
  /// counted if S1 leads again.
  private static let votedAndOverruled: [ScheduleStep] = [
    .propose(2, index: 2, value: 0), .propose(2, index: 3, value: 0), .propose(3, index: 3, value: 0), .propose(4, index: 3, value: 1),
    .campaign(2), .answer(1, candidate: 2), .answer(4, candidate: 2),
  ].map { ScheduleStep($0) }

  private static let safe =
    [.leaderGateAlwaysOpen, .voterGateAlwaysOpen, .recoveryStopsWithoutMajority, .recoveryFillsWithoutMajority].flatMap {
      (rule: BrokenRule) in
      [
        MutantSearch(rule, nodes: 3, indexes: 3, log: 4, terms: 3),
        MutantSearch(rule, nodes: 4, indexes: 2, log: 4, terms: 3),
      ]
    }
    + [
      BrokenRule.halfIsClassicQuorum, .staleEntriesUnreported, .nothingReported, .ownSlotWins, .recoveryByMajorityOfAllVoters,
      .decisionReplaced,
    ].map { MutantSearch($0, nodes: 3, indexes: 3, log: 4, terms: 3) }
    + [
      MutantSearch(.leaderGateAlwaysOpen, .voterGateAlwaysOpen, nodes: 3, indexes: 3, log: 4, terms: 3),
      MutantSearch(.classicQuorumCommitsFast, nodes: 4, indexes: 2, log: 4, terms: 3),
    ]
}
