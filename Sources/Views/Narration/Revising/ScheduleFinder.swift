import Explanations
import Raft
import Runs
import Simulation
import StateSearch
import TextFormats

/// Carries out `find`: searches for a schedule, shrinks it, and says what it took.
package struct ScheduleFinder: Reviser {
  package static let usage: String = "find CONDITION"
  private static let changeOfSettings: String = " This branch sends one entry in each message (message=0), as happens with large values."

  private let original: Run
  private let condition: Expectation
  /// The run from which the search starts: the original, or its repetition with one entry in each message.
  private var start: Run
  private var search: ScheduleSearch
  /// Makes that repetition, once the original's own settings have led to no violation.
  private var repeater: ActionRepeater?
  /// The random schedules of the search in the original, if that is over.
  private var earlierWalkCount: Int = 0
  /// Nil until there is a schedule.
  private var shrinker: RunShrinker?

  package init(_ run: Run, words: String) throws(CommandFailure) {
    if run.settings.isRecorded { throw .needsSimulation }
    original = run
    start = run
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
    let setting: String = hasChangedSettings ? " with one entry in each message" : ""
    guard let shrinker else { return "Searching\(setting) for a schedule in which \(condition.clause): \(search.percentDone)%" }
    return "Found one. Shortening it: \(counted(shrinker.trialCount, "trial"))"
  }

  package var bestSoFar: Run? {
    guard var run = shrinker?.best else { return nil }
    let summary = "At event \(run.cursor), \(news(in: run)). \(cost(of: run))" + (hasChangedSettings ? Self.changeOfSettings : "")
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

  private var hasChangedSettings: Bool { start.settings != original.settings }

  private mutating func advanceSearch() throws(CommandFailure) {
    if repeater != nil { return advanceRepetition() }
    search.advance(eventCount: Self.eventsPerPiece)
    guard search.isFinished else { return }
    guard let schedule = search.schedule else { return try startRepetition() }
    var found = start.forked
    for input in schedule { found.apply(input) }
    shrinker = RunShrinker(found, after: start, tracker: ConditionTracker(condition, in: start))
  }

  /// Small values always fit into one append, but some rules matter only if a follower gets a part of the leader's log.
  private mutating func startRepetition() throws(CommandFailure) {
    earlierWalkCount += search.walkCount + search.largeStepWalkCount
    guard case .violation = condition, start.settings.messageBytesMax > 0 else { throw absence }
    var settings: ClusterSettings = original.settings
    settings.messageBytesMax = 0
    repeater = ActionRepeater(repeating: original, through: original.cursor, with: settings)
  }

  private mutating func advanceRepetition() {
    for _ in 0..<Self.eventsPerPiece where repeater?.advance() == nil {
      start = repeater.take()?.run ?? start
      search = ScheduleSearch(inSingleEntriesFor: condition, from: start)
      return
    }
  }

  private var absence: CommandFailure {
    let sample: String = "only \(counted(earlierWalkCount, "random schedule")) and some short ones"
    return CommandFailure(.expectation, "Found no schedule in which \(condition.clause). That proves nothing: the search tried \(sample).")
  }

  /// Names the value and the node that the condition leaves open.
  private func news(in run: Run) -> String {
    var tracker = ConditionTracker(condition, in: start)
    return run.record(of: run.cursor).flatMap { tracker.news(of: $0, in: run) } ?? condition.clause
  }

  private func cost(of run: Run) -> String {
    let kinds = run.actions.filter { $0.event > start.cursor }.map { ActionKind($0.input) }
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
