import ClusterViewBuilder
import Explanations
import Raft
import Runs
import Simulation
import TextFormats

/// Repeats a run's later actions after a change, and says what comes out differently.
package struct WhatIf: Reviser {
  private let command: String
  /// Such as `Without the crash of S1`.
  private let premise: String
  private let origin: Bookmark
  /// The run at the end of the branch whose actions are repeated.
  private let original: Run
  private let lastSharedEvent: Int
  private var changesSettings: Bool = false
  /// The repetitions with and without the change, before their first events.
  private let changed: ActionRepeater
  private let unchanged: ActionRepeater
  /// The one that is under way: first the new branch, and then trials with other message delays.
  private var repeater: ActionRepeater
  private var branch: (repeater: ActionRepeater, changes: RunDifference)?

  /// An outcome that is a toss-up both ways survives so many more draws once in 256 times.
  private static let drawCount: Int = 4

  /// Leaves out the action of an event.
  package init(skipping event: Int, in run: Run) throws(CommandFailure) {
    if run.settings.isRecorded { throw .needsSimulation }
    guard let action = run.actions.first(where: { $0.event == event }) else { throw Self.failure(toSkip: event, in: run) }
    command = "skip \(event)"
    premise = "Without " + action.name(using: run.messageNames)
    origin = run.bookmark
    original = run.moved(to: run.eventCount)
    lastSharedEvent = event - 1
    let start = run.moved(to: event - 1)
    changed = ActionRepeater(repeating: original, after: event - 1, skipping: event, from: start)
    unchanged = ActionRepeater(repeating: original, after: event - 1, from: start)
    repeater = changed
  }

  /// Adds the actions that the user left behind by going back and acting.
  package init(reapplyingIn run: Run) throws(CommandFailure) {
    if run.settings.isRecorded { throw .needsSimulation }
    let branch = run.branches[run.branch]
    guard let source = branch.leftBranch, !run.laterActions.isEmpty else {
      throw CommandFailure(.impossible, "There are no later actions to repeat. Go back and act first.")
    }
    var left = run
    left.checkout(source)
    let added = run.actions.filter { $0.event > branch.forkEvent && $0.event <= run.cursor }
    command = "reapply"
    premise = "With " + (added.count == 1 ? added[0].name(using: run.messageNames) : "your changes")
    origin = run.bookmark
    original = left
    lastSharedEvent = min(branch.forkEvent, run.cursor)
    changed = ActionRepeater(repeating: left, after: lastSharedEvent, from: run)
    unchanged = ActionRepeater(repeating: left, after: lastSharedEvent, from: left.moved(to: lastSharedEvent))
    repeater = changed
  }

  /// Repeats the branch from its start with other settings.
  ///
  /// - Parameters:
  ///   - words: The settings to change, as in a `cluster` line.
  ///   - last: The last event to repeat.
  package init(replaying run: Run, with words: String, through last: Int) throws(CommandFailure) {
    if run.settings.isRecorded { throw .needsSimulation }
    if words.isEmpty { throw CommandFailure(.syntax, "Say which settings to change, as in replay prevote.") }
    let settings: ClusterSettings
    do { settings = try ScenarioSettings.changing(run.settings, by: words) } catch { throw CommandFailure(.syntax, error.description) }
    command = "replay \(words)"
    premise = Self.premise(changing: run.settings, to: settings, by: words)
    origin = run.bookmark
    original = run.moved(to: last)
    lastSharedEvent = 0
    changesSettings = true
    changed = ActionRepeater(repeating: run, through: last, with: settings)
    unchanged = ActionRepeater(repeating: run, through: last, with: run.settings)
    repeater = changed
  }

  private static func premise(changing old: ClusterSettings, to new: ClusterSettings, by words: String) -> String {
    if new == old { return "With the same settings" }
    var withOldRules = new
    withOldRules.mutants = old.mutants
    guard withOldRules == old else { return "With \(words)" }
    return new.mutants.isEmpty ? "With every rule on" : "If " + new.mutants.map { $0.title }.joined(separator: ", and ")
  }

  private static func failure(toSkip event: Int, in run: Run) -> CommandFailure {
    guard event >= 1 && event <= run.eventCount else {
      return CommandFailure(.impossible, "There is no event \(event). This branch has \(counted(run.eventCount, "event")).")
    }
    let nearest = run.actions.min { abs($0.event - event) < abs($1.event - event) }
    let advice = nearest.map { "The nearest is \($0.event), \($0.name(using: run.messageNames))." } ?? "This branch has none."
    return CommandFailure(.impossible, "Event \(event) is not an action. \(advice)")
  }

  package var progressText: String {
    (branch == nil ? "Repeating the actions" : "Trying other message delays") + ": \(repeater.percentDone)%"
  }
  package var bestSoFar: Run? { nil }

  package mutating func advance() -> Run? {
    for _ in 0..<Self.eventsPerPiece where repeater.advance() == nil {
      if let run = finishRepetition() { return run }
    }
    return nil
  }

  /// Notes how the repetition has ended, and starts the next one if a difference is still in doubt.
  private mutating func finishRepetition() -> Run? {
    let shared = lastSharedEvent
    let newEvents = repeater.newEvents
    func event(for old: Int) -> Int? { old <= shared ? old : newEvents[old] }
    var changes = branch?.changes ?? RunDifference(from: original, to: repeater.run, newEvent: event)
    if branch != nil { changes.addEnding(repeater.run.cluster, event: event) }
    let shown = branch?.repeater ?? repeater
    branch = (shown, changes)
    let draw = changes.newEndings.count
    guard changes.hasDifference(comparesTerms: changesSettings) && draw <= Self.drawCount else { return result(of: shown, changes) }
    repeater = (changes.awaitsOldEnding ? unchanged : changed).redrawn(draw)
    return nil
  }

  private func result(of repeater: ActionRepeater, _ changes: RunDifference) -> Run {
    var run = repeater.run
    let clauses = changes.clauses(comparesTerms: changesSettings) + omissions(of: repeater)
    let sentences = ["\(premise), \(clauses[0])."] + clauses.dropFirst().map { $0.asSentence + "." }
    let summary = sentences.joined(separator: " ")
    run.revision = Revision(command: command, origin: origin, source: original.branch, lastEvent: run.cursor, summary: summary)
    return run
  }

  private func omissions(of repeater: ActionRepeater) -> [String] {
    guard let first = repeater.omitted.first?.name(using: original.messageNames) else { return [] }
    let otherCount = repeater.omitted.count - 1
    let subject = otherCount == 0 ? "\(first) is" : "\(first) and \(counted(otherCount, "more action")) are"
    return ["\(subject) now impossible, and left out"]
  }
}

extension RunAction {
  fileprivate func name(using names: MessageNames) -> String {
    switch input {
    case .propose(_, let value): "the proposal of \(EntryValue.text(value).newsName)"
    case .crash(let node, _): "the crash of \(nodeName(node))"
    case .restart(let node): "the restart of \(nodeName(node))"
    case .campaign(let node): "the campaign of \(nodeName(node))"
    default: "“\(text(using: names))”"
    }
  }
}
