import Raft
import RaftSession
import RaftSimulation

/// What a run's many requests take in classic Raft, at the same nodes and times and with the same faults. It is the classic half of
/// their race. Keep one between frames, so that it repeats only what is new.
package struct ClassicReplay: Sendable {
  /// Repeating more would slow a large load down noticeably.
  private static let requestCountMax: Int = 100

  /// The waits of the branch's first requests, in microseconds. Nil for a read, and for a write that classic Raft does not answer.
  package private(set) var waits: [UInt64?] = []
  private var branch: Branch.ID = 0
  private var seenEventCount: Int = 0
  private var isComplete: Bool = false
  /// The classic cluster just after the last input that it has repeated.
  @Boxed private var lane: RaceLane?

  package init() {}

  package mutating func update(for run: Run) {
    if branch != run.branch || run.eventCount < seenEventCount { self = ClassicReplay() }
    branch = run.branch
    guard !isComplete, seenEventCount < run.eventCount, run.hasManyRequests() else { return }
    guard run.settings.fastPath, !run.settings.isRecorded else { return }
    defer { seenEventCount = run.eventCount }
    let hasNewInput = (seenEventCount + 1...run.eventCount).contains { run.input(of: $0)?.isAutomatic == false }
    if hasNewInput { repeatNewInputs(of: run) }
  }

  private mutating func repeatNewInputs(of run: Run) {
    var end = run
    end.seek(to: end.eventCount)
    let requests = end.cluster.requestHistory.records
    isComplete = requests.count > Self.requestCountMax
    let lastEvent = isComplete ? requests[Self.requestCountMax].event - 1 : end.eventCount
    var settings = run.settings.withoutFastTrack
    settings.skipsSelfChecks = true
    var classic = lane ?? RaceLane(settings: settings, lossPermille: 0, isShown: false)
    for original in RaceInput.all(in: end, after: seenEventCount, through: lastEvent) where !original.isOmitted {
      classic.play(until: original.time)
      classic.transfer(original, action: original.event)
    }
    lane = isComplete ? nil : classic

    let deadline = classic.time + UInt64(Race.settlingTimeoutsMax) * run.settings.electionTimeoutMicroseconds
    while !classic.isIdle && classic.nextDue <= deadline { classic.playForward() }
    var waitsByEvent: [Int: UInt64] = [:]
    for submission in classic.submissions { waitsByEvent[submission.action] = classic.result(of: submission).microsecondsAtProposer }
    waits = requests.prefix(Self.requestCountMax).map { waitsByEvent[$0.event] }
  }
}
