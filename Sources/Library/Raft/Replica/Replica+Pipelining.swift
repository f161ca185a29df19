/// How many appends a leader has in flight to one follower.
///
/// A slow disk holds back many responses. An old rejection among them starts a probe, and an old acknowledgement ends it. If each such
/// pair made the leader resend a whole window, the responses would multiply. So with `ProtocolRules.avoidsDelays` the leader resends one
/// append at first, and then two for each that is acknowledged, as in TCP's slow start.
extension Replica {
  /// Sends a follower as many appends as flow control allows.
  ///
  /// - Parameter resendWindow: How many appends may be in flight if the follower is being sent entries again. With 0, it then gets none.
  mutating func sendRemainingEntries(_ position: Int, resendWindow: Int, _ leadership: inout Leadership) {
    while !awaitsAcknowledgement(position, resendWindow: resendWindow) {
      guard maybeSendAppend(position, evenIfEmpty: false, &leadership) else { return }
    }
  }

  /// Whether the leader is resending entries to a follower, and already has as many appends in flight as it allows itself.
  @inline(__always)
  private mutating func awaitsAcknowledgement(_ position: Int, resendWindow: Int) -> Bool {
    guard tracker.progress.isResending(at: position), !broken.contains(.wholeWindowResent) else { return false }
    return tracker.progress.inflightCount(at: position) >= resendWindow
  }

  /// Falls back from replicating to probing. Remembers that the entries up to `sent` went out before, so that resending them is throttled.
  mutating func stopPipelining(_ position: Int, sent: LogIndex) {
    guard tracker.progress[at: position].state == .replicate else { return }
    tracker.progress[at: position].becomeProbe()
    guard config.rules.avoidsDelays else { return }
    tracker.progress[at: position].resendThrough = max(tracker.progress[at: position].resendThrough, sent)
  }
}
