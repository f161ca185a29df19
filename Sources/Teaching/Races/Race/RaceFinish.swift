import Raft
import Runs
import Simulation

/// How a race's latest request will end, so that a picture can keep one scale while it plays.
package struct RaceFinish: Sendable {
  package let request: RequestID
  /// The number of proposals in the race so far.
  package let proposalCount: Int
  /// The message delays of the slower lane.
  package private(set) var delayCount: Int = 0
  /// The final progress in each mode.
  package let row: RaceRow

  /// Enough for several elections.
  private static let eventCountMax: Int = 2000

  /// Plays a copy of the race. Returns nil if it has no request, or too many to follow one.
  package init?(_ script: RepeatableRace) {
    proposalCount = script.race.proposalCount
    guard proposalCount > 0, proposalCount + script.pendingProposalCount <= Run.fewRequestsMax else { return nil }
    let proposedAt = script.race.rows.last?.proposedAt
    var ahead = script
    for _ in 0..<Self.eventCountMax where !ahead.isFinished { _ = ahead.playForward() }
    let rows = ahead.outcome.rows
    guard let row = rows.filter({ $0.proposedAt == proposedAt }).slowestRival else { return nil }
    request = row.request
    self.row = row
    for (run, progress) in [(ahead.race.fast, row.fastProgress), (ahead.race.classic, row.classicProgress)] {
      let record = run.cluster.requestHistory.record(of: progress.attempt)
      delayCount = max(delayCount, record?.answer?.path.count ?? 0)
    }
  }
}
