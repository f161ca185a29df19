import ClusterView
import Raft
import RaftSession
import RaftSimulation

/// Remembers the outcomes of a branch's answered requests, which no later event changes. Keep one between frames, because a summary would
/// otherwise read every record again at each step.
package struct AnsweredResults: Sendable {
  struct Row: Sendable {
    /// The outcome's position among all outcomes.
    let group: Int?
    /// In microseconds.
    let wait: UInt64
    /// From the request to its answer.
    let events: ClosedRange<Int>

    /// Nil if the request has no answer yet.
    init?(at position: Int, in cluster: Cluster) {
      let request = cluster.requestHistory.records[position]
      guard let answer = request.answer else { return nil }
      group = RequestResult.Outcome.allCases.firstIndex(of: request.outcome(in: cluster.commits))
      wait = answer.time - request.time
      events = request.event...answer.event
    }
  }

  private var branch: Branch.ID = 0
  private var rows: [Row?] = []

  package init() {}

  package mutating func update(for run: Run) {
    if branch != run.branch { rows = [] }
    branch = run.branch
    let cluster = run.cluster
    let count = run.requestCount
    if rows.count < count { rows += [Row?](repeating: nil, count: count - rows.count) }
    for position in 0..<count where rows[position] == nil { rows[position] = Row(at: position, in: cluster) }
  }

  /// The rows that can be trusted for a run. Those that were answered after its cursor are still among them.
  func rows(for run: Run) -> [Row?] { branch == run.branch ? rows : [] }
}
