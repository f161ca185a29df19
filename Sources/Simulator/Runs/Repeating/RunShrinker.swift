import Simulation

/// Repeats fewer and fewer of a run's actions and waits, as long as a condition still comes about after the opening.
package struct RunShrinker: Sendable {
  /// The run with its shortest branch so far, which ends where the condition comes about. Nil until it has.
  package private(set) var best: Run?
  package private(set) var trialCount: Int = 0
  package private(set) var isFinished: Bool = false

  private let opening: Run
  private var trial: ActionRepeater
  /// Nil during the first trial, which repeats everything.
  private var search: DeltaDebugger<RunMove>?
  private let trackerAtOpening: ConditionTracker
  private var tracker: ConditionTracker

  /// - Parameter isWanted: What else must be true when the condition comes about.
  package init(_ run: Run, keeping condition: Expectation, where isWanted: @escaping @Sendable (Run) -> Bool) {
    var opening = run
    opening.seek(to: run.actionsAfterOpening.first.map { $0.event - 1 } ?? run.eventCount)
    self.init(run, after: opening, tracker: ConditionTracker(condition, in: opening, where: isWanted))
  }

  /// Shrinks only what comes after the cursor of `opening`, where the new branch begins.
  package init(_ run: Run, after opening: Run, tracker: ConditionTracker) {
    var end = run
    end.seek(to: end.eventCount)
    self.opening = opening
    trial = ActionRepeater(end.moves(after: opening.cursor), on: opening.forked, at: opening.cluster.time, playsOn: false)
    trackerAtOpening = tracker
    self.tracker = tracker
  }

  package mutating func advance(eventCountMax: Int) {
    for _ in 0..<eventCountMax where !isFinished {
      guard let record = trial.advance() else {
        finishTrial(isImprovement: false)
        continue
      }
      if tracker.news(of: record, in: trial.run) != nil { finishTrial(isImprovement: isShorterThanBest) }
    }
  }

  /// A trial plays on after its last move, so leaving out a wait need not make it shorter.
  private var isShorterThanBest: Bool { best.map { trial.run.size.lexicographicallyPrecedes($0.size) } ?? true }

  private mutating func finishTrial(isImprovement: Bool) {
    trialCount += 1
    if isImprovement { best = trial.run }
    let moves = isImprovement ? trial.run.moves(after: opening.cursor) : nil
    if search == nil { search = moves.map { DeltaDebugger($0) } } else { search?.finishTrial(keeping: moves) }
    guard let candidate = search?.candidate else {
      isFinished = true
      return
    }
    trial = ActionRepeater(candidate, on: opening.forked, at: opening.cluster.time, playsOn: true)
    tracker = trackerAtOpening
  }
}

extension Run {
  /// All actions but the campaign that opens a run.
  package var actionsAfterOpening: [RunAction] {
    if case .campaign? = input(of: 1) { actions.filter { $0.event > 1 } } else { actions }
  }

  fileprivate var size: [Int] { [journal.actions(on: branch).count, eventCount] }
}
