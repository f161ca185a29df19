import Runs
import Simulation

extension Exercise {
  /// How many election timeouts a cluster gets to reach the goals unaided.
  private static let timeoutCountMax: Int = 10
  private static let eventCountMax: Int = 20_000

  /// Whether the reader can reach the goals by only playing, or by only stepping.
  ///
  /// - Parameter run: The lesson's run, which ends at the start of the task.
  func solvesItself(after run: Run) -> Bool {
    reachesGoals(from: run) { $0.nextPlayInput() } || reachesGoals(from: run) { $0.nextStepInput() }
  }

  private func reachesGoals(from start: Run, nextInput: (Run) -> Input) -> Bool {
    let allowed = task.allowedEvents
    var run = start
    var ticksLeft = Self.timeoutCountMax * settings.electionTicks
    for _ in 0..<Self.eventCountMax {
      let input = nextInput(run)
      let isAllowed = allowed.isEmpty || allowed.contains(input.verbName)
      guard isAllowed, ticksLeft > 0 else { return false }
      if case .tick(nil) = input { ticksLeft -= 1 }
      run.apply(input)
      if missedGoal(in: run) == nil { return true }
    }
    return false
  }
}
