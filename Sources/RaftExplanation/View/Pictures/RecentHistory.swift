import RaftSession
import RaftSimulation

/// Builds the history that the sequence diagram shows by default: the latest events other than ticks and heartbeats, however long ago they
/// were. Keep one between frames, because old events have to be replayed from a checkpoint.
public struct RecentHistory: Sendable {
  private var branch: Branch.ID = 0
  private var stretches: [(events: ClosedRange<Int>, history: MessageHistory)] = []

  public init() {}

  public mutating func history(of run: Run) -> MessageHistory {
    let known: [(events: ClosedRange<Int>, history: MessageHistory)] = branch == run.branch ? stretches : []
    branch = run.branch
    stretches = run.cluster.activity.last(Run.eventsShownBefore).map { events in
      if let same = known.first(where: { $0.events == events }) { return same }
      var history = MessageHistory()
      history.extend(from: events.lowerBound, through: events.upperBound, in: run)
      return (events, history)
    }
    return stretches.reduce(into: MessageHistory()) { $0.append($1.history) }
  }
}
