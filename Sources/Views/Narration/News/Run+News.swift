import ClusterView
import Runs
import Simulation

extension Run {
  /// The news of the step from event `start` to the cursor. Nil if the cursor is not after `start`.
  package func news(since start: Int) -> News? {
    guard max(start, 0) < cursor else { return nil }
    if let summary = loadNews(since: max(start, 0)) { return summary }
    let step = StepFacts(self, since: max(start, 0))
    let moments = step.moments
    let items =
      StepEnding(step, moments: moments).moments + ProgressNews(step: step, moments: moments).items
      + TrafficNews(step: step, moments: moments).items
    guard items.isEmpty else { return News(items) }
    let records = step.outerRecords
    let changes = StateNews(step: step, records: records).items
    return News(changes.isEmpty ? [QuietNews(step: step).item(of: records)] : changes)
  }

  /// The event of the latest request, fault or command up to the cursor.
  package var lastAction: Int? { milestoneSlices(in: 0...cursor).last { $0.kind.isAction }?.event }

  /// The news of the event at the cursor alone.
  package var latestNews: News? { news(since: cursor - 1) }
}

extension StepFacts {
  var moments: [NewsItem] {
    // Most events have no moment, and a search reads them all.
    if milestones.isEmpty && records.allSatisfy({ $0.answeredRequests.isEmpty && $0.input != .heal }) { return [] }
    return ActionNews(step: self).items + ValueNews(step: self).items + LeaderNews(step: self).items + LogNews(step: self).items
  }
}

extension EventRecord {
  /// Whether a client or the user caused the event, rather than a message, a disk or a clock.
  package var isUsersAction: Bool {
    switch input {
    case .deliver, .tick, .persist: false
    case .recorded: facts.contains { if case .recorded(_, .proposed) = $0 { true } else { false } }
    default: true
    }
  }
}
