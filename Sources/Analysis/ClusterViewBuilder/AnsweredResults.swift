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
    /// The outcome's position in `outcomes`.
    let outcomeNumber: Int
    /// In microseconds.
    let wait: UInt64
    /// From the request to its answer.
    let events: ClosedRange<Int>

    /// Nil if the request has no answer yet.
    init?(_ request: RequestRecord, at position: Int, commits: CommitHistory) {
      guard let answer = request.answer, let number = outcomes.firstIndex(of: request.outcome(in: commits)) else { return nil }
      self.position = position
      outcomeNumber = number
      wait = answer.time - request.time
      events = request.event...answer.event
    }

    /// Of equal waits, the earliest request's comes last, and so counts as the slowest.
    func precedes(_ other: Row) -> Bool { (wait, other.position) < (other.wait, position) }
  }

  private static let outcomes: [RequestResult.Outcome] = RequestResult.Outcome.allCases

  private var branch: Branch.ID = 0
  /// Ordered by wait. Some may have been answered after the run's cursor.
  private var rows: [Row] = []
  /// The positions of the requests that have been seen, but not with an answer.
  private var unanswered: [Int] = []

  package init() {}

  package mutating func update(for run: Run) {
    if branch != run.branch { self = AnsweredResults() }
    branch = run.branch
    let records = run.cluster.requestHistory.records
    let commits = run.cluster.commits
    let count = run.requestCount
    let seenCount = rows.count + unanswered.count
    let candidates = unanswered + (seenCount..<max(count, seenCount))
    var added: [Row] = []
    unanswered = []
    for position in candidates {
      if position < count, let row = Row(records[position], at: position, commits: commits) {
        added.append(row)
      } else {
        unanswered.append(position)
      }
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
    var allWaits: [UInt64] = []
    var waitsByOutcome = [[UInt64]](repeating: [], count: Self.outcomes.count)
    var last: Row?
    allWaits.reserveCapacity(rows.count)
    for row in rows where row.position < count {
      guard row.events.upperBound <= cursor else {
        open.append(row.position)
        continue
      }
      allWaits.append(row.wait)
      waitsByOutcome[row.outcomeNumber].append(row.wait)
      last = row
    }
    let records = run.cluster.requestHistory.records
    let commits = run.cluster.commits
    let openOutcomes = open.map { records[$0].outcome(in: commits) }
    let groups = zip(Self.outcomes, waitsByOutcome).map { outcome, waits in
      ResultSummary.OutcomeGroup(outcome: outcome, count: waits.count + openOutcomes.count { $0 == outcome }, waits: waits)
    }
    let slowest = last.map { ResultSummary.Slowest(position: $0.position, microseconds: $0.wait, events: $0.events) }
    return ResultSummary(groups: groups, slowest: slowest, medianWait: ResultSummary.median(ofSorted: allWaits))
  }
}
