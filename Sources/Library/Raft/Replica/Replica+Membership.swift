extension Replica {
  /// Restores the configuration loaded from storage.
  mutating func restoreMembership(_ state: ConfState) throws(RaftError) {
    switchTo(try Changer(tracker: tracker, lastIndex: log.lastIndex).restore(state))
  }

  /// Applies a committed configuration change.
  ///
  /// - Throws: ``RaftError/invalidConfChange(_:)`` if the change is invalid, leaving the configuration unchanged, or
  ///   ``RaftError/halted(_:)``.
  mutating func applyConfChange(_ change: ConfChangeV2) throws(RaftError) -> ConfState {
    if let haltReason { throw .halted(haltReason) }
    var changer = Changer(tracker: tracker, lastIndex: log.lastIndex)
    changer.allowsSeveralAtOnce = broken.contains(.severalVotersAtOnce)
    let confState = switchTo(try changer.applying(change))
    rememberMoveOffer(false)
    trace(.applyConfChange, in: .full)
    withLeadership { $0.handleConfigChangeAsLeader(isVoter: $0.tracker.progress.position(of: $0.id) != nil && !$0.isLearner, &$1) }
    return confState
  }

  /// Makes a new configuration take effect.
  @discardableResult
  mutating func switchTo(_ changed: ProgressTracker) -> ConfState {
    trace(applying: changed.config)
    tracker = changed
    note(.info, "\(name) switched to configuration \(tracker.config)")
    let confState = tracker.confState
    record(.confChangeApplied(confState))
    let position = tracker.progress.position(of: id)
    isLearner = position.map { tracker.progress[at: $0].isLearner } ?? false
    return confState
  }

  /// Updates the leader after a configuration change, which may have removed or demoted it.
  private mutating func handleConfigChangeAsLeader(isVoter: Bool, _ leadership: inout Leadership) {
    if config.rules.movesLosers { updateMoveOffer(&leadership) }
    if !isVoter {
      if config.stepDownOnRemoval { return becomeFollower(term: term, leader: noNode) }
      if fastPath {
        raiseBarrier(&leadership)
        broadcastAppend(&leadership)
      }
      return
    }
    // Abort the leadership transfer if its target is no longer a voter. Do this before appending the barrier entry, because the leader must
    // first decide any pending fast-track indexes, and a transfer blocks those decisions.
    if !tracker.config.voters.contains(leadership.transferee) { leadership.transferee = noNode }
    if fastPath { raiseBarrier(&leadership) }
    replicateToChangedMembers(&leadership)
  }

  /// After a membership change, commits what the new quorum allows, and sends the members what they lack.
  private mutating func replicateToChangedMembers(_ leadership: inout Leadership) {
    if maybeCommit(&leadership) {
      broadcastAppend(&leadership)
      return
    }
    // Probe new members now instead of waiting for the next heartbeat.
    for position in tracker.progress.indices where tracker.progress.ids[position] != id {
      _ = maybeSendAppend(position, evenIfEmpty: false, &leadership)
    }
  }

  /// Rule R14.3: appends a barrier, which is a no-op after the configuration change. The fast track stays closed until the barrier has
  /// committed under the new configuration.
  private mutating func raiseBarrier(_ leadership: inout Leadership) {
    if broken.contains(.barrierMissing) { return }
    // Rule L3: decide pending fast-track indexes before appending a classic entry.
    _ = decideAllHeld(cause: .fastTrackClosed, &leadership)
    leadership.fast.barrier = log.lastIndex + 1
    appendNoop(cause: .barrier, &leadership)
    noteFastTrackState(&leadership)
  }
}
