import ClusterView
import Raft
import RaftSession
import RaftSimulation

/// Remembers the outcomes of a branch's answered requests, which no later event changes. Keep one between frames, because a summary would
/// otherwise read and sort every record again at each step.
package struct AnsweredResults: Sendable {
  private struct Row: Sendable {
    /// The request's place among all requests.
    let position: Int
    /// The outcome's position among all outcomes. Comparing the outcomes themselves is slow.
    let outcomeNumber: Int?
    /// In microseconds.
    let wait: UInt64
    /// From the request to its answer.
    let events: ClosedRange<Int>

    /// Nil if the request has no answer yet.
    init?(at position: Int, in cluster: Cluster) {
      guard let answer = cluster.requestHistory.records[position].answer else { return nil }
      let request = cluster.requestHistory.records[position]
      self.position = position
      outcomeNumber = RequestResult.Outcome.allCases.firstIndex(of: request.outcome(in: cluster.commits))
      wait = answer.time - request.time
      events = request.event...answer.event
    }

    /// Of equal waits, the earliest request's comes last, and so counts as the slowest.
    func precedes(_ other: Row) -> Bool { (wait, other.position) < (other.wait, position) }
  }

  private var branch: Branch.ID = 0
  /// Ordered by wait. Some may have been answered after the run's cursor.
  private var rows: [Row] = []
  /// The positions of the requests that have been seen, but not with an answer.
  private var unanswered: [Int] = []

  package init() {}

  package mutating func update(for run: Run) {
    if branch != run.branch { self = AnsweredResults() }
    branch = run.branch
    let cluster = run.cluster
    let count = run.requestCount
    let seenCount = rows.count + unanswered.count
    let candidates = unanswered + (seenCount..<max(count, seenCount))
    var added: [Row] = []
    unanswered = []
    for position in candidates {
      if position < count, let row = Row(at: position, in: cluster) { added.append(row) } else { unanswered.append(position) }
    }
    guard !added.isEmpty else { return }
    rows += added
    rows.sort { $0.precedes($1) }
  }

  /// The summary at the cursor of the run that the last update saw.
  func summary(of run: Run) -> ResultSummary {
    let cursor = run.cursor
    let count = run.requestCount
    var open = unanswered.filter { $0 < count }
    var answered: [Row] = []
    answered.reserveCapacity(rows.count)
    for row in rows where row.position < count {
      if row.events.upperBound <= cursor { answered.append(row) } else { open.append(row.position) }
    }
    let cluster = run.cluster
    let openOutcomes = open.map { cluster.requestHistory.records[$0].outcome(in: cluster.commits) }
    let groups = RequestResult.Outcome.allCases.enumerated().map { number, outcome -> ResultSummary.OutcomeGroup in
      var waits: [UInt64] = []
      for row in answered where row.outcomeNumber == number { waits.append(row.wait) }
      return ResultSummary.OutcomeGroup(outcome: outcome, count: waits.count + openOutcomes.count { $0 == outcome }, waits: waits)
    }
    let slowest = answered.last.map { ResultSummary.Slowest(position: $0.position, microseconds: $0.wait, events: $0.events) }
    return ResultSummary(groups: groups, slowest: slowest, medianWait: ResultSummary.median(ofSorted: answered.map { $0.wait }))
  }
}
