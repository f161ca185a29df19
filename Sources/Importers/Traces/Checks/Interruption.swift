import Raft

/// The end of a test that timed out, crashed or was killed. The cluster may not have had the time to get past its last setbacks.
struct Interruption {
  /// A cluster gets past a harmless setback well within this time.
  private static let recoveryMilliseconds: Int = 5000

  private let replay: Replay
  private let lastCommitPosition: Int32
  private let timedEnd: Int32?

  /// Returns nil if the test reached a verdict of its own, or if there is no sign of a test.
  init?(_ replay: Replay) {
    let events = replay.events
    let isLastRun = events.order.last == Int32(events.source.events.count - 1)
    let isKilled = events.result == .unknown && events.title != nil && isLastRun
    guard isKilled || replay.complaint?.isInterruption == true else { return nil }
    self.replay = replay
    lastCommitPosition = replay.findLastCommit()?.position ?? -1
    timedEnd = replay.findTimedEnd()
  }

  /// Whether the cluster committed nothing from a position on, although it had the time.
  func endsStall(from position: Int32) -> Bool {
    guard position > lastCommitPosition, let timedEnd else { return false }
    return replay.milliseconds(from: position, to: timedEnd).isAtLeast(Self.recoveryMilliseconds)
  }
}
