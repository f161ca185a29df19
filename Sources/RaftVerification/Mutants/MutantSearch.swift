import Raft
import RaftSimulation

/// A search for what goes wrong with a mutant: bounds that suffice, and where it starts.
public struct MutantSearch: Hashable, Sendable {
  /// The mutant.
  public let mutant: Mutant
  /// The bounds.
  public let bounds: ExplorationBounds
  /// The steps of the shortest schedule of the catalogue, which was found on an abstract model; nil where nothing breaks.
  public let stepsKnown: Int?

  /// The steps that it starts behind; none where the whole schedule is within reach.
  public let prefix: [ScheduleStep]

  /// - Precondition: there is a mutant with these switches.
  init(
    _ rules: BrokenRule..., nodes: Int, indexes: Int, log: Int, terms: Int, crashes: Int = 0, compactions: Int = 0, joining: Bool = false,
    stepsKnown: Int? = nil, slowDisks: Bool = false, classic: Bool = false, reads: Bool = false, behind prefix: [ScheduleStep] = []
  ) {
    guard let mutant = Mutant.all.first(where: { $0.rules == rules }) else { preconditionFailure("there is no mutant \(rules)") }
    self.mutant = mutant
    self.stepsKnown = stepsKnown
    self.prefix = prefix
    var bounds = ExplorationBounds(
      nodeCount: nodes, userIndexMax: indexes, indexMax: log, termMax: terms, crashesMax: crashes, compactionsMax: compactions,
      change: joining ? .promote : nil)
    bounds.hasSlowDisks = slowDisks
    bounds.isClassic = classic
    bounds.hasReads = reads
    self.bounds = bounds
  }

  /// The name of the scenario that shows what the mutant breaks.
  public var scenarioName: String { mutant.scenarioName }
}

extension MutantSearch {
  /// Every search of the catalogue. Of two for the same mutant, the first is the one that its scenario is made from.
  public static let all: [MutantSearch] = unsafe + safe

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
    MutantSearch(.barrierMissing, nodes: 4, indexes: 3, log: 4, terms: 3, joining: true, stepsKnown: 14),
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

  /// Four nodes: all but the leader hold x at 2, and two of them at 3; both are committed fast.
  private static let twoFastCommits: [ScheduleStep] = [2, 3].flatMap { index in
    [2, 3, 4].map { ScheduleStep(.propose($0, index: index, value: $0 == 4 && index == 3 ? 1 : 0)) }
  }

  /// Then S2 campaigns and hears of both from two voters, and the old leader compacts what it knows to be committed fast.
  private static let compactedByOldLeader =
    twoFastCommits + [.campaign(2), .answer(4, candidate: 2), .answer(3, candidate: 2), .compact(1)].map { ScheduleStep($0) }

  /// Votes are letters to one leader, so for an old one to count, that node must lead again. S2 and S3 have voted for x at 3 and told S1, who
  /// led then; S4 has voted for y. Now S2 leads, has heard of x and y from one node each, and has taken y.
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
