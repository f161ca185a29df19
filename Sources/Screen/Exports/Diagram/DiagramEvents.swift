import ClusterViewBuilder
import Explanations
import Runs
import Simulation

/// The messages and times of a diagram's events. Reading them replays the run, so it can be done in pieces.
struct DiagramEvents: Sendable {
  let first: Int
  private(set) var history = MessageHistory()
  private(set) var times: [UInt64] = []

  init(from first: Int) { self.first = max(first, 1) }

  private var next: Int { first + times.count }

  /// Reads on toward the run's cursor.
  mutating func read(_ run: Run, countMax: Int = .max) {
    let count = min(run.cursor + 1 - next, countMax)
    guard count > 0 else { return }
    let events = next...next + count - 1
    history.extend(from: events.lowerBound, through: events.upperBound, in: run)
    times += run.records(events).map { $0.time }
  }
}
