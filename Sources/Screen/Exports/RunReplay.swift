import Explanations
import Runs
import Simulation

/// Replays the events of a run's current branch in order.
struct RunReplay {
  /// A replayed event. It deliberately omits the cluster: holding a second reference to the cluster's copy-on-write logs would make every
  /// step copy them.
  struct Event {
    var record: EventRecord
    var lines: [EventLine]
  }

  /// The run, with its cursor at the event that ``next()`` returned last.
  private(set) var run: Run

  init(_ run: Run, from first: Int = 1, names: MessageNames) {
    self.run = run.using(names)
    self.run.seek(to: first - 1)
  }

  mutating func next() -> Event? {
    guard !run.isAtHead else { return nil }
    let record: EventRecord = run.stepForward()
    return Event(record: record, lines: run.lines(of: record.number))
  }
}
