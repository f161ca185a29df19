import Runs
import Simulation
import TextFormats

/// Carries out `shrink`, and puts its result into words.
package struct Shrinking: Reviser {
  package static let usage: String = "shrink [CONDITION]"

  private let original: Run
  private let goal: ShrinkGoal
  private let actionCount: Int
  private var shrinker: RunShrinker

  /// - Parameters:
  ///   - words: The condition. If empty, it is the branch's violation or the followed request's outcome.
  ///   - followedEvent: The event that made the followed request.
  package init(_ run: Run, words: String, followedEvent: Int?) throws(CommandFailure) {
    if run.settings.isRecorded { throw .needsSimulation }
    original = run
    let condition = words.isEmpty ? nil : try Expectation.parse(argument: words, usage: Self.usage)
    goal = if let condition { ShrinkGoal(condition) } else { try ShrinkGoal.implied(by: run, followedEvent: followedEvent) }
    actionCount = run.actionsAfterOpening.count
    if actionCount == 0 { throw CommandFailure(.impossible, "This branch has no actions after its opening, so it cannot shrink.") }
    shrinker = RunShrinker(run, keeping: goal.condition, where: goal.isMet)
  }

  package var progressText: String {
    let count = shrinker.best?.actionsAfterOpening.count ?? actionCount
    return "Shrinking: \(count) of \(counted(actionCount, "action")) left after \(counted(shrinker.trialCount, "trial"))"
  }

  package var bestSoFar: Run? {
    guard var run = shrinker.best else { return nil }
    let actions = "\(run.actionsAfterOpening.count) of \(counted(actionCount, "action"))"
    let verdict = shrinker.isFinished ? "None of them can be left out." : "Shrinking again may remove more."
    let summary = "With \(actions) after the opening, \(goal.clause) at event \(run.cursor). \(verdict)"
    run.revision = Revision(
      command: "shrink \(goal.condition)", origin: original.bookmark, source: original.branch, lastEvent: run.cursor, summary: summary,
      condition: goal.condition)
    return run
  }

  package mutating func advance() throws(CommandFailure) -> Run? {
    shrinker.advance(eventCountMax: Self.eventsPerPiece)
    guard shrinker.isFinished else { return nil }
    guard let run = bestSoFar else { throw CommandFailure(.expectation, "Nothing to shrink: \(absence) after this branch's opening.") }
    return run
  }

  private var absence: String {
    guard case .happened(let happening) = goal.condition else { return "“\(goal.condition)” never becomes true" }
    return happening.clause(isNegated: true)
  }
}
