import ClusterView
import Raft
import Runs
import Simulation

/// Remembers the outcomes of a branch's answered requests, which no later event changes. Keep one between frames, because a summary would
/// otherwise read and sort every record again at each step.
package struct AnsweredResults: Sendable {
  private struct Row: Sendable {
    /// The request's place among all requests.
    let position: Int
    /// The position of its group in `groups`.
    let groupNumber: Int
    /// In microseconds.
    let wait: UInt64
    /// From the request to its answer.
    let events: ClosedRange<Int>

    /// Nil if the request has no answer yet.
    init?(_ request: RequestRecord, at position: Int, commits: CommitHistory) {
      guard let answer = request.answer else { return nil }
      self.position = position
      groupNumber = AnsweredResults.groupNumber(of: request, commits: commits)
      wait = answer.time - request.time
      events = request.event...answer.event
    }

    /// Of equal waits, the earliest request's comes last, and so counts as the slowest.
    func precedes(_ other: Row) -> Bool { (wait, other.position) < (other.wait, position) }
  }

  private typealias GroupKey = (outcome: RequestResult.Outcome, isAtLeader: Bool)

  private static let groups: [GroupKey] = RequestResult.Outcome.allCases.flatMap { outcome -> [GroupKey] in
    outcome == .classic ? [(outcome, true), (outcome, false)] : [(outcome, false)]
  }

  private static func groupNumber(of request: RequestRecord, commits: CommitHistory) -> Int {
    let outcome = request.outcome(in: commits)
    let isAtLeader = outcome == .classic && commits[request.index]?.committedBy == request.node
    return groups.firstIndex { $0.outcome == outcome && $0.isAtLeader == isAtLeader } ?? 0
  }

  private var branch: Branch.ID = 0
  /// Ordered by wait. Some may have been answered after the run's cursor.
  private var rows: [Row] = []
  /// The positions of the requests that have been seen, but not with an answer.
  private var unanswered: [Int] = []

  /// The requests before this position are left out.
  private var firstPosition: Int = 0

  package init() {}

  /// The results of the requests that were made after an event.
  package init(of run: Run, after event: Int) {
    let records = run.cluster.requestHistory.records
    firstPosition = records.indices.first { records[$0].event > event } ?? records.count
    branch = run.branch
    update(for: run)
  }

  package mutating func update(for run: Run) {
    if branch != run.branch { self = AnsweredResults() }
    branch = run.branch
    let records = run.cluster.requestHistory.records
    let commits = run.cluster.commits
    let count = run.requestCount
    let seenCount = firstPosition + rows.count + unanswered.count
    let candidates = unanswered + (seenCount..<max(count, seenCount))
    var added: [Row] = []
    unanswered = []
    for position in candidates {
      if position < count, records[position].answer != nil, let row = Row(records[position], at: position, commits: commits) {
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
  package func summary(of run: Run) -> ResultSummary {
    let cursor = run.cursor
    let count = run.requestCount
    var open = unanswered.filter { $0 < count }
    var allWaits: [UInt64] = []
    var waitsByGroup = [[UInt64]](repeating: [], count: Self.groups.count)
    var last: Row?
    allWaits.reserveCapacity(rows.count)
    for row in rows where row.position < count {
      guard row.events.upperBound <= cursor else {
        open.append(row.position)
        continue
      }
      allWaits.append(row.wait)
      waitsByGroup[row.groupNumber].append(row.wait)
      last = row
    }
    let records = run.cluster.requestHistory.records
    let commits = run.cluster.commits
    let openGroups = open.map { Self.groupNumber(of: records[$0], commits: commits) }
    let groups = Self.groups.enumerated().map { number, key in
      let waits = waitsByGroup[number]
      let count = waits.count + openGroups.count { $0 == number }
      return ResultSummary.OutcomeGroup(outcome: key.outcome, count: count, waits: waits, isAtLeader: key.isAtLeader)
    }
    let slowest = last.map { ResultSummary.Slowest(position: $0.position, microseconds: $0.wait, events: $0.events) }
    return ResultSummary(groups: groups, slowest: slowest, medianWait: ResultSummary.median(ofSorted: allWaits))
  }
}
