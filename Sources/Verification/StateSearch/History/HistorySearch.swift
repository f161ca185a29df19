import Raft
import Runs
import Simulation

/// A run from empty logs to given ones.
package struct LogHistory: Sendable {
  /// The run as a scenario with captions.
  package let text: String
  package let captions: [String]
  /// Whether a leader crashes with entries that it has sent but not written. Figure 2 of the Raft paper has it write them first.
  package let sendsBeforeWriting: Bool
  /// The term of the last leader, which may have left no entry.
  package let lastTerm: Term
}

/// Searches for a history of given logs, a piece at a time. It plans who leads each term, and proves the plan by playing it.
package struct HistorySearch: Sendable {
  package enum Outcome: Sendable {
    case found(LogHistory)
    /// That does not show that the logs are impossible.
    case notFound
  }

  /// The protocol and the kind of leader that a part of the search assumes.
  private struct Variant {
    let isFast: Bool
    let losesOwnEntries: Bool
  }

  /// In units of ``LeaderSearch/work``. A piece ends with the first choice that takes it past this.
  private static let workPerPiece: Int = 5_000
  /// A tree that fails at once has still taken time to set up.
  private static let workPerTreeMin: Int = 250
  private static let workPerVariantMax: Int = 1_000_000
  /// The plan leaves out what a new leader recovers, so with the fast track it may fail, and is then varied.
  private static let attemptsPerTreeMax: Int = 100
  private static let attemptsPerVariantMax: Int = 120

  private var settings: ClusterSettings
  private let tree: LogTree
  private var variants: [Variant]
  private var trees: LostLeaders
  private var treeInUse: LogTree?
  private var search: (leaders: LeaderSearch, tree: LogTree, shuffler: Shuffler)?
  private var player: HistoryPlayer?
  private var work: Int = 0
  private var attemptCount: Int = 0
  package private(set) var planCount: Int = 0

  /// - Precondition: The given state has passed `GivenState.check(in:)`.
  package init(_ settings: ClusterSettings) {
    self.settings = settings
    let logs = settings.givenNodes.map { settings.given.log(of: $0) }
    tree = LogTree(logs)
    trees = LostLeaders(tree, lastTerm: settings.given.highestTerm)
    let needsFastTrack = logs.contains { !$0.slots.isEmpty }
    let tracks = needsFastTrack ? [true] : settings.fastPath ? [true, false] : [false]
    variants = [false, true].flatMap { loses in tracks.map { Variant(isFast: $0, losesOwnEntries: loses) } }
    // An entry takes about two events for each node, and a term at least one.
    let eventCountMin = 2 * UInt64(logs.reduce(0) { $0 + $1.entries.count }) + (tree.branches.last?.term.value ?? 0)
    if tree.branches.count > NodeRoutes.electionCountMax || eventCountMin > HistoryScript.eventCountMax { variants = [] }
  }

  package mutating func finish() -> Outcome {
    while true {
      if let outcome = advance() { return outcome }
    }
  }

  /// Does a piece of a plan, or plays one term. Returns nil until the search is over.
  package mutating func advance() -> Outcome? {
    if player != nil { return play().map { .found($0) } }
    guard let variant = variants.first else { return .notFound }
    if search == nil { startPlan(for: variant) }
    continuePlan()
    return nil
  }

  private mutating func startPlan(for variant: Variant) {
    let hasBudget = work < Self.workPerVariantMax && attemptCount < Self.attemptsPerVariantMax
    guard hasBudget, let tree = treeInUse ?? trees.next() else { return startNextVariant() }
    settings.fastPath = variant.isFast
    let shuffler = Shuffler(attempt: treeInUse == nil ? 0 : attemptCount)
    search = (LeaderSearch(settings, tree: tree, losesOwnEntries: variant.losesOwnEntries, shuffler: shuffler), tree, shuffler)
    treeInUse = nil
  }

  private mutating func continuePlan() {
    guard case (var leaders, let tree, var shuffler)? = search.take() else { return }
    let pieceEnd: Int = leaders.work + Self.workPerPiece
    var progress: LeaderSearch.Progress = .searching
    while case .searching = progress, leaders.work < pieceEnd { progress = leaders.advance() }
    if case .searching = progress {
      search = (leaders, tree, shuffler)
      return
    }
    work += max(leaders.work, Self.workPerTreeMin)
    planCount += 1
    guard case .solved(let solution) = progress else { return }
    attemptCount += 1
    if settings.fastPath && attemptCount < Self.attemptsPerTreeMax { treeInUse = tree }
    let plan = HistoryPlan(solution, for: settings, shuffler: &shuffler)
    player = HistoryPlayer(plan, for: settings, shuffler: shuffler)
  }

  private mutating func startNextVariant() {
    variants.removeFirst()
    trees = LostLeaders(tree, lastTerm: settings.given.highestTerm)
    treeInUse = nil
    work = 0
    attemptCount = 0
  }

  private mutating func play() -> LogHistory? {
    guard var player = self.player.take() else { return nil }
    guard player.isOver else {
      let isOnPlan = (try? player.playTerm()) != nil
      if isOnPlan { self.player = player }
      // Another plan would be as long.
      if player.script.run.cursor >= HistoryScript.eventCountMax { (self.player, variants) = (nil, []) }
      return nil
    }
    guard player.hasGivenLogs else { return nil }
    player.script.add(caption: "These are the given logs.")
    let sendsBeforeWriting = player.plan.stages.contains { $0.logs[$0.leader] != $0.branch.end }
    return LogHistory(
      text: player.script.lines.map { $0 + "\n" }.joined(), captions: player.script.captions, sendsBeforeWriting: sendsBeforeWriting,
      lastTerm: player.plan.stages.last?.branch.term ?? 0)
  }
}
