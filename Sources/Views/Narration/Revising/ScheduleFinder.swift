import Explanations
import Raft
import Runs
import Simulation
import StateSearch
import TextFormats

/// Carries out `find`: searches for a schedule, shrinks it, and says what it took.
package struct ScheduleFinder: Reviser {
  package static let usage: String = "find CONDITION"

  private let original: Run
  private let condition: Expectation
  private var search: ScheduleSearch
  /// Nil until there is a schedule.
  private var shrinker: RunShrinker?

  package init(_ run: Run, words: String) throws(CommandFailure) {
    if run.settings.isRecorded { throw .needsSimulation }
    original = run
    condition = try Expectation.parse(argument: words, usage: Self.usage).withoutDoubleNegation
    if let failure = run.unknownNode(in: condition) { throw failure }
    if Self.isTrueState(condition, in: run) { throw CommandFailure(.impossible, "Nothing to find: \(condition.clause) already.") }
    if case .not(let past) = condition, case .happened = past, case .holds(let seen) = run.check(past) {
      throw CommandFailure(.impossible, "Nothing to find: \(seen), and no schedule can undo that.")
    }
    search = ScheduleSearch(for: condition, from: run)
  }

  /// A happening can come about again.
  private static func isTrueState(_ condition: Expectation, in run: Run) -> Bool {
    if case .happened = condition { return false }
    return if case .holds = run.check(condition) { true } else { false }
  }

  package var progressText: String {
    guard let shrinker else { return "Searching for a schedule in which \(condition.clause): \(search.percentDone)%" }
    return "Found one. Shortening it: \(counted(shrinker.trialCount, "trial"))"
  }

  package var bestSoFar: Run? {
    guard var run = shrinker?.best else { return nil }
    let summary = "At event \(run.cursor), \(news(in: run)). \(cost(of: run))"
    run.revision = Revision(
      command: "find \(condition)", origin: original.bookmark, source: original.branch, lastEvent: run.cursor, summary: summary,
      condition: condition)
    return run
  }

  package mutating func advance() throws(CommandFailure) -> Run? {
    guard shrinker != nil else {
      try advanceSearch()
      return nil
    }
    shrinker?.advance(eventCountMax: Self.eventsPerPiece)
    guard shrinker?.isFinished == true else { return nil }
    guard let run = bestSoFar else { throw CommandFailure(.expectation, "The schedule that was found cannot be written as commands.") }
    return run
  }

  private mutating func advanceSearch() throws(CommandFailure) {
    search.advance(eventCount: Self.eventsPerPiece)
    guard search.isFinished else { return }
    guard let schedule = search.schedule else { throw CommandFailure(.expectation, absence) }
    var found = original.forked
    for input in schedule { found.apply(input) }
    shrinker = RunShrinker(found, after: original, tracker: ConditionTracker(condition, in: original))
  }

  private var absence: String {
    let bounds = search.bounds
    let amounts = [
      (bounds.proposalsMax, "proposal"), (bounds.readsMax, "read"), (bounds.changesMax, "membership change"), (bounds.termsMax, "new term"),
    ]
    let limits = amounts.filter { $0.0 > 0 }.map { counted($0.0, $0.1) } + [counted(bounds.crashesMax, "crash", "crashes")]
    let complete = "all of up to \(counted(search.completeStepCount, "step")) (with instant replies and no timeouts)"
    var walks = "\(search.walkCount) random ones with up to \(ScheduleSearch.disturbanceCountMax) interventions"
    if search.largeStepWalkCount > 0 { walks += " and \(search.largeStepWalkCount) in large steps" }
    return "Found no schedule in which \(condition.clause), within \(list(limits)). The search tried \(complete), but only \(walks)."
  }

  /// Names the value and the node that the condition leaves open.
  private func news(in run: Run) -> String {
    var tracker = ConditionTracker(condition, in: original)
    return run.record(of: run.cursor).flatMap { tracker.news(of: $0, in: run) } ?? condition.clause
  }

  private func cost(of run: Run) -> String {
    let kinds = run.actions.filter { $0.event > original.cursor }.map { ActionKind($0.input) }
    let parts = ActionKind.allCases.filter(kinds.contains).map { kind in counted(kinds.count { $0 == kind }, kind.noun, kind.plural) }
    return parts.isEmpty ? "It took only time." : "It took \(list(parts))."
  }
}

extension Expectation {
  fileprivate var withoutDoubleNegation: Expectation {
    guard case .not(.not(let inner)) = self else { return self }
    return inner.withoutDoubleNegation
  }
}

/// What a found schedule's actions are counted as.
private enum ActionKind: String, CaseIterable {
  case proposal, read, campaign
  case change = "membership change"
  case reordering = "reordered message"
  case duplicate = "duplicated message"
  case loss = "lost message"
  case partition
  case heal = "network repair"
  case crash, restart, compaction
  case tick = "clock tick"
  case other = "other action"

  init(_ input: Input) {
    self =
      switch input {
      case .propose, .put: .proposal
      case .read: .read
      case .campaign: .campaign
      case .member, .joint, .leaveJoint: .change
      case .deliver, .delay: .reordering
      case .duplicate: .duplicate
      case .drop: .loss
      case .cut: .partition
      case .heal: .heal
      case .crash: .crash
      case .restart: .restart
      case .compact: .compaction
      case .tick(.some): .tick
      default: .other
      }
  }

  var noun: String { rawValue }
  var plural: String { self == .crash ? "crashes" : rawValue + "s" }
}
