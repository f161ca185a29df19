import Raft
import Runs
import Simulation

/// How a race's latest request will end, so that a picture can keep one scale while it plays.
package struct RaceFinish: Sendable {
  /// The messages that a request will have waited for in one lane.
  package struct Chain: Sendable {
    /// The event in which the client made the request.
    package let event: Int
    package var messages: [MessageNumber] = []
    /// The delays, counted from 1, that begin only when a timer fires.
    package var delaysAfterTimer: [Int] = []

    fileprivate init(_ path: DelayPath, after event: Int, in run: Run) {
      self.event = event
      for step in path.steps {
        if step.message == nil {
          delaysAfterTimer.append(messages.count + 1)
        } else if case .deliver(let number)? = run.input(of: step.event) {
          messages.append(number)
        }
      }
    }
  }

  package let request: RequestID
  /// The number of proposals in the race so far.
  package let proposalCount: Int
  /// The message delays of the slower lane.
  package private(set) var delayCount: Int = 0
  /// For the fast lane and the classic one. Nil if the request is never answered there.
  package private(set) var chains: [Chain?] = []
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
      let path = record?.answer?.path
      delayCount = max(delayCount, path?.count ?? 0)
      chains.append(path.map { Chain($0, after: record?.event ?? 0, in: run) })
    }
  }
}
