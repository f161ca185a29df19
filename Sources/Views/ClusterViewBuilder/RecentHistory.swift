import Runs
import Simulation

/// Builds the history that the sequence diagram shows by default: the latest events other than ticks and heartbeats, however long ago they
/// were. Keep one between frames, because old events have to be replayed from a checkpoint.
package struct RecentHistory: Sendable {
  private var branch: Branch.ID = 0
  /// Whether a cut splits the network depends on the number of nodes.
  private var nodeCount: Int = 0
  private var stretches: [(events: ClosedRange<Int>, history: MessageHistory)] = []

  package init() {}

  package mutating func history(of run: Run) -> MessageHistory {
    let known: [(events: ClosedRange<Int>, history: MessageHistory)] =
      (branch, nodeCount) == (run.branch, run.cluster.nodes.count) ? stretches : []
    branch = run.branch
    nodeCount = run.cluster.nodes.count
    stretches = run.cluster.activity.last(Run.eventsShownBefore).map { events in
      if let same = known.first(where: { $0.events == events }) { return same }
      var history = MessageHistory()
      var next: Int = events.lowerBound
      // A step moves a stretch by one event, so most of it is already known.
      if let old = known.first(where: { $0.events.overlaps(events) }) {
        if next < old.events.lowerBound {
          history.extend(from: next, through: old.events.lowerBound - 1, in: run)
          history.append(old.history.part(events))
        } else {
          history = old.history.part(events)
        }
        next = old.events.upperBound + 1
      }
      history.extend(from: next, through: events.upperBound, in: run)
      return (events, history)
    }
    return stretches.dropFirst().reduce(into: stretches.first?.history ?? MessageHistory()) { $0.append($1.history) }
  }
}
