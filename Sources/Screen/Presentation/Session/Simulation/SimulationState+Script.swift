import Runs
import Simulation

// Keeps a talk's script apart from what the speaker does.
extension SimulationState {
  /// How many of the current branch's first events are those of the script.
  var scriptedEventCount: Int { scriptEnd.map { min($0.event, run.eventCount(sharedWith: $0.branch)) } ?? 0 }

  /// Moves an action to a branch of its own if it has not forked one, because it repeats the script's next events or comes after the last.
  mutating func keepOffScript(since start: Bookmark) {
    guard let scriptEnd, run.branch == scriptEnd.branch, start.event <= scriptEnd.event, start.event < run.cursor else { return }
    let inputs = (start.event + 1...run.cursor).compactMap { run.input(of: $0) }
    run.seek(to: start.event)
    run.fork()
    for input in inputs { run.apply(input) }
  }
}
