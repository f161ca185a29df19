import ClusterView
import Raft
import RaftExplanation
import RaftSession
import RaftSimulation
import TextFormats

extension Run {
  /// Sums up a step with many requests in two sentences. Nil for any other step, and if a violation is the news.
  func loadNews(since start: Int) -> News? {
    guard hasManyRequests(after: start), violation(after: start) == nil else { return nil }
    let summary = AnsweredResults(of: self, after: start).summary(of: self)
    guard let median = summary.medianWait, let slowest = summary.slowest else { return nil }
    let total = summary.requestCount
    let answeredCount = summary.groups.reduce(0) { $0 + $1.waits.count }
    let subject = answeredCount == total ? "All \(total)" : "\(answeredCount) of \(total)"
    let waits = "typically in \(durationText(median)) and at worst in \(durationText(slowest.microseconds))"
    // The board shows the messages of this event.
    let lastRequest = cluster.requestHistory.records.last?.event ?? cursor
    var item = NewsItem(
      .request, event: lastRequest, .neutral, "\(subject) requests \(answeredCount == 1 ? "is" : "are") answered, \(waits).")
    let crashCount = milestones(in: start + 1...cursor).count { if case .crashed = $0.development { true } else { false } }
    let opening = crashCount == 0 ? "In all" : "With \(counted(crashCount, "crash", "crashes"))"
    item.reasons = ["\(opening), \(list(summary.groups.map { $0.clause }))."]
    return News([item])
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
    case .direct, .retried, .recovered, .delayed, .lost: "\(were) \(outcome.rawValue)"
    }
  }
}
