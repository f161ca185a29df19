/// The conditions under which the leader may commit on fast votes. While they all hold, its fast track is *open* (rules R3, R14.2).
///
/// Its no-op must have committed on the classic track, and the membership must be settled. Otherwise a later leader might be elected by
/// nodes that know too little of the fast quorum's value.
struct FastTrackGate {
  /// The leader's classic commit index.
  var commit: LogIndex
  /// The index of the no-op with which the leader began its term.
  var noop: LogIndex
  var isNoopCommitted: Bool
  /// The index of the last entry that may be a membership change.
  var lastChange: LogIndex
  var hasUnappliedChange: Bool
  var isJoint: Bool
  /// The index of the no-op that follows the last membership change, or 0.
  var barrier: LogIndex

  /// Nil if the fast track is open.
  @inline(__always)
  var closedReason: FastTrackClosedReason? {
    if !isNoopCommitted { return .noopUncommitted(noop: noop, commit: commit) }
    if hasUnappliedChange { return .confChangePending(lastChange) }
    if isJoint { return .jointConfiguration }
    if commit < barrier { return .barrierUncommitted(barrier: barrier, commit: commit) }
    return nil
  }
}

extension Replica {
  /// Why the fast track is closed on this node, or nil if it is open (rule R14.2).
  package var fastTrackClosedReason: FastTrackClosedReason? {
    guard fastPath, case .leader(var leadership) = state else { return .notLeader }
    var copy = self
    return copy.closedReason(&leadership.wrappedValue)
  }

  /// Returns why the leader may not commit on fast votes now, or nil if it may. Unlike ``fastTrackClosedReason``, this does not copy the
  /// leader's state, because it runs for every vote.
  mutating func closedReason(_ leadership: inout Leadership) -> FastTrackClosedReason? {
    let gate = FastTrackGate(
      commit: log.committed, noop: leadership.fast.noop, isNoopCommitted: leadership.fast.isNoopCommitted(log.committed),
      lastChange: leadership.pendingConfIndex, hasUnappliedChange: leadership.pendingConfIndex > log.applied,
      isJoint: tracker.config.voters.isJoint, barrier: leadership.fast.barrier)
    return broken.mutated(gate).closedReason
  }

  /// Tells observers if the fast track has opened or closed, that is, if fast votes have begun or ceased to commit entries.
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
