import Raft
import Runs
import Simulation

/// How a race's latest request will end, so that a picture can keep one scale while it plays.
package struct RaceFinish: Sendable {
  package let request: RequestID
  /// The number of proposals in the race so far.
  package let proposalCount: Int
  /// The message delays and the time of the slower lane.
  package private(set) var delayCount: Int = 0
  package private(set) var microseconds: UInt64 = 0

  /// Enough for several elections.
  private static let eventCountMax: Int = 2000

  /// Plays a copy of the race. Returns nil if it has no request, or too many to follow one.
  package init?(_ script: RepeatableRace) {
    proposalCount = script.race.proposalCount
    guard proposalCount > 0, proposalCount + script.pendingProposalCount <= Run.fewRequestsMax else { return nil }
    let proposedAt = script.race.rows.last?.proposedAt
    var ahead = script
    for _ in 0..<Self.eventCountMax where !ahead.isFinished { _ = ahead.playForward() }
    let rows = ahead.race.rows
    guard let row = rows.filter({ $0.proposedAt == proposedAt }).slowestRival else { return nil }
    request = row.request
    for (run, progress) in [(ahead.race.fast, row.fastProgress), (ahead.race.classic, row.classicProgress)] {
      let record = run.cluster.requestHistory.record(of: progress.attempt)
      delayCount = max(delayCount, record?.answer?.path.count ?? 0)
      if progress.isAnswered { microseconds = max(microseconds, progress.microseconds) }
    }
  }
}
