import ClusterViewBuilder
import Explanations
import Narration
import Raft
import Runs
import Simulation

// Stepping by message delay.
extension SimulationState {
  /// Plays one wave of messages. If those in flight would change nothing, lets time pass until a timer leads to a change.
  mutating func playWave() -> [ScreenAction] {
    if run.isAtLiveHead { return Self.waitingForCluster }
    let start = run.cursor
    guard run.isAtHead || isBeforeUndoneAction else {
      leaveUndoneAction()
      let end = Waves(around: run, looksAhead: true).ends.first { $0 > start } ?? run.eventCount
      run.advance(to: end)
      return [.clearNotice] + watchStop(after: start) + ScreenAction.stopping(at: run.violation(after: start))
    }
    let outcome = run.simulateWave()
    if outcome == .standstill { return [.inform(standstillText)] }
    let feedback: ScreenAction = outcome == .inOrder ? .echo(":step \(run.cursor - start)") : .clearNotice
    return [feedback] + watchStop(after: start) + ScreenAction.stopping(at: run.violation(after: start))
  }

  /// Lets time go on without the action that undo has just taken away. Redo still finds it on its branch.
  mutating func leaveUndoneAction() {
    let cursor = run.cursor
    guard let start = undoneActionStart, start >= cursor else { return }
    run.seek(to: start)
    run.fork()
    run.seek(to: cursor)
  }

  /// Whether replaying the next event would bring back what undo has just taken away.
  var isBeforeUndoneAction: Bool { undoneActionStart == run.cursor }

  /// The event before the action that was undone last, if that is on this branch.
  private var undoneActionStart: Int? {
    guard let end = undone.last, end.branch == run.branch else { return nil }
    return history.entry(containing: end.event, in: run).start
  }

  mutating func goBackOneWave() -> [ScreenAction] {
    run.seek(to: Waves(around: run, looksAhead: true).end(before: run.cursor))
    return [.clearNotice]
  }
}
