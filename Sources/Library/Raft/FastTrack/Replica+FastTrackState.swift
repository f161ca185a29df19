extension Replica {
  /// Why the fast track is closed on this node, or nil if it is open (rule R14.2).
  package var fastTrackClosedReason: FastTrackClosedReason? {
    guard fastPath, case .leader(var leadership) = state else { return .notLeader }
    var copy = self
    return copy.closedReason(&leadership.wrappedValue)
  }

  /// Computes ``fastTrackClosedReason`` without copying the leader's state. The leader calls this for every vote.
  mutating func closedReason(_ leadership: inout Leadership) -> FastTrackClosedReason? {
    let noop = leadership.fast.noop
    if !leadership.fast.isNoopCommitted(log.committed) && !broken.contains(.leaderGateAlwaysOpen) {
      return .noopUncommitted(noop: noop, commit: log.committed)
    }
    let pending = leadership.pendingConfIndex
    let isOverlooked = broken.contains(.fastDespiteConfChange) || pending < noop && broken.contains(.fastDespiteInheritedConfChange)
    if pending > log.applied && !isOverlooked { return .confChangePending(pending) }
    if tracker.config.voters.isJoint && !broken.contains(.fastWhileJoint) { return .jointConfiguration }
    let barrier = broken.contains(.barrierUnheeded) ? 0 : leadership.fast.barrier
    return log.committed < barrier ? .barrierUncommitted(barrier: barrier, commit: log.committed) : nil
  }

  /// Records when the fast track opens or closes.
  mutating func noteFastTrackState(_ leadership: inout Leadership) {
    guard fastPath else { return }
    let reason = closedReason(&leadership)
    guard leadership.fast.wasOpen != (reason == nil) else { return }
    leadership.fast.wasOpen = reason == nil
    if let reason {
      record(.fastTrackClosed(reason: reason))
    } else {
      record(.fastTrackOpened(commit: log.committed, barrier: leadership.fast.barrier))
    }
  }
}
