import Runs
import Simulation

// Keeps a talk's script apart from what the speaker does.
extension SimulationState {
  /// How many of the current branch's first events are those of the script.
  var scriptedEventCount: Int { min(scriptEnd ?? 0, run.eventCountFromMain) }

  /// Moves an action to a branch of its own if it has not forked one, because it repeats the script's next events or comes after the last.
  mutating func keepOffScript(since start: Bookmark) {
    guard let scriptEnd, run.branch == 0, start.event <= scriptEnd, start.event < run.cursor else { return }
    let inputs = (start.event + 1...run.cursor).compactMap { run.input(of: $0) }
    run.seek(to: start.event)
    run.fork()
    for input in inputs { run.apply(input) }
  }
}
