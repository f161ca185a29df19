extension Replica {
  /// Rule R14.2: why the fast track is closed at this node, nil when it is open.
  package var fastTrackClosure: FastTrackClosure? {
    guard fastPath, case .leader(var leadership) = state else { return .notLeader }
    var copy = self
    return copy.closure(&leadership.wrappedValue)
  }

  /// See ``fastTrackClosure``. The leader asks with each vote.
  mutating func closure(_ leadership: inout Leadership) -> FastTrackClosure? {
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
    let closure = closure(&leadership)
    guard leadership.fast.wasOpen != (closure == nil) else { return }
    leadership.fast.wasOpen = closure == nil
    if let closure {
      record(.fastTrackClosed(reason: closure))
    } else {
      record(.fastTrackOpened(commit: log.committed, barrier: leadership.fast.barrier))
    }
  }
}
