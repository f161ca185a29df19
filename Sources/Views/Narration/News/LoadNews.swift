import ClusterView
import ClusterViewBuilder
import Explanations
import Raft
import Runs
import Simulation
import TextFormats

extension Run {
  /// Sums up a step with many requests in two sentences.
  /// Nil for any other step, and if a violation is the news.
  func loadNews(since start: Int) -> News? {
    guard hasManyRequests(after: start), violation(after: start) == nil else { return nil }
    let summary = AnsweredResults(of: self, after: start).summary(of: self)
    guard let mean = summary.meanWait, let slowest = summary.slowest else { return nil }
    let total = summary.requestCount
    let answeredCount = summary.groups.reduce(0) { $0 + $1.waits.count }
    let subject = answeredCount == total ? "All \(total)" : "\(answeredCount) of \(total)"
    let waits = "on average in \(durationText(mean)) and at worst in \(durationText(slowest.microseconds))"
    // The board shows the messages of this event.
    let lastRequest = cluster.requestHistory.records.last?.event ?? cursor
    var item = NewsItem(
      .request, event: lastRequest, .neutral, "\(subject) requests \(answeredCount == 1 ? "is" : "are") answered, \(waits).")
    item.requests = Array(requestCount - total..<requestCount)
    let step = StepFacts(self, since: start)
    let crashCount = step.milestones.count { if case .crashed = $0.development { true } else { false } }
    let electionCount = step.milestones.count { if case .elected = $0.development { true } else { false } }
    var upsets: [String] = []
    if crashCount > 0 { upsets.append(counted(crashCount, "crash", "crashes")) }
    if electionCount > 0 { upsets.append(counted(electionCount, "election")) }
    let opening = upsets.isEmpty ? "In all" : "With " + list(upsets)
    item.reasons = ["\(opening), \(list(summary.groups.map { $0.clause }))."]
    return News([item] + moments(of: step, besideRequestsFrom: requestCount - total))
  }

  /// What a summary does not tell.
  private func moments(of whole: StepFacts, besideRequestsFrom first: Int) -> [NewsItem] {
    var step = whole
    step.milestones = whole.milestones.filter { milestone in
      switch milestone.development {
      case .crashed, .elected, .steppedDown, .truncated, .installedSnapshot: true
      case .lost(let position, _), .readAnswered(let position): position < first
      case .committed(let indexes, _, _), .countedDirectly(_, let indexes, _, _):
        first > 0 && indexes.contains { whole.cluster.commits[$0]?.requestPosition ?? first < first }
      default: false
      }
    }
    var items = step.moments
    for position in items.indices { items[position].standing = .earlier }
    return items
  }
}

extension ResultSummary.OutcomeGroup {
  fileprivate var clause: String {
    let were = "\(count) \(count == 1 ? "was" : "were")"
    return switch outcome {
    case .fast: "\(were) fast"
    case .classic: isAtLeader ? "\(were) made at the leader" : "\(were) forwarded"
    case .fellBack: "\(count) fell back"
    case .read: count == 1 ? "1 was a read" : "\(were) reads"
    case .waiting: "\(count) \(count == 1 ? "is" : "are") undecided"
    case .direct, .moved, .retried, .recovered, .delayed, .lost: "\(were) \(outcome.rawValue)"
    }
  }
}
