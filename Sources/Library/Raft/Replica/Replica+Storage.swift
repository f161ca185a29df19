/// Acknowledgements from the application's storage and state machine.
extension Replica {
  /// Handles the acknowledgement of a synchronous write, as if it were a message.
  mutating func step(_ write: WriteAcknowledgement) {
    guard write.term == term, haltReason == nil else {
      try? step(write.message(to: id, fastPath: fastPath))
      return
    }
    handleWritten(write)
    submitHandovers()
  }

  /// Handles the acknowledgement of synchronously applied entries, as if it were a message.
  mutating func step(applied entries: [Entry]) {
    guard haltReason == nil else { return }
    handleApplied(entries)
    submitHandovers()
  }

  /// Marks the entries of a completed write as stable, unless they have been overwritten since. The write began in the current term.
  mutating func handleWritten(_ write: WriteAcknowledgement) {
    if write.last.index != 0 {
      if broken.contains(.replacedEntriesCountAsWritten) {
        countAsWritten(through: write.last.index)
      } else if let problem = log.unstable.problem(toStable: write.last) {
        note(.info, problem)
      } else {
        log.stable(to: write.last)
      }
    }
    acknowledgeInAnyTerm(write)
  }

  /// Marks as durable the parts of a completed write that a term change leaves valid: its term, its changes to the slots, and the node's
  /// start count.
  mutating func acknowledgeInAnyTerm(_ write: WriteAcknowledgement) {
    durableTerm = max(durableTerm, write.term)
    slots.stable(to: write.slotSequence)
    if fastPath && write.incarnation == proposer.incarnation { proposer.isIncarnationStable = true }
  }

  /// Acknowledges the snapshot of a write, if it has one. That is valid in any term.
  mutating func handleWrittenSnapshot(in message: Message) {
    guard let snapshot = message.snapshot else { return }
    log.unstable.stable(snapshotAt: snapshot.index)
    log.applied(to: snapshot.index, sizeInBytes: 0)
    withLeadership { $0.noteApplied(&$1) }
  }

  /// Advances the applied index, and resumes what waited for it: leaving a joint configuration, and commits and appends on the fast track.
  mutating func handleApplied(_ entries: [Entry]) {
    if entries.isEmpty { return }
    let last = entries[entries.count - 1].index
    // With synchronous writes, only one batch is applied at a time, so no bytes are outstanding once that batch is done. Passing `.max`
    // resets the count of bytes being applied to zero without recomputing the batch's size.
    let isAll: Bool = !config.asyncStorageWrites && last == log.applying
    log.applied(to: last, sizeInBytes: isAll ? .max : entries.sizeInBytes)
    // The node may have been waiting to apply a configuration change (rule E6.3).
    if config.rules.commitsDirectly { commitDirectly() }
    withLeadership { replica, leadership in
      replica.noteApplied(&leadership)
      leadership.reduceUncommittedSize(by: entries.payloadSizeInBytes)
      // Resume deciding the fast-track indexes that were blocked by the uncommitted size limit or an unapplied configuration change (rule
      // L4).
      if replica.fastPath { replica.advanceFastTrack(&leadership) }
    }
  }

  /// Called on the leader when the applied index advances. Leaves the joint configuration if `autoLeave` is set.
  private mutating func noteApplied(_ leadership: inout Leadership) {
    if tracker.config.autoLeave && log.applied >= leadership.pendingConfIndex { leaveJointAutomatically(&leadership) }
    noteFastTrackState(&leadership)
  }

  private mutating func leaveJointAutomatically(_ leadership: inout Leadership) {
    // On the fast track, a configuration change is rejected until the leader's no-op commits (rule R14.1). The leader tries again when the
    // next entry is applied.
    if fastPath && !leadership.fast.isNoopCommitted(log.committed) { return }
    // Propose an entry with an empty payload. An empty payload never exceeds a size limit, and it decodes as a change that leaves the joint
    // configuration. If a leadership transfer blocks the proposal, the leader tries again when the next entry is applied.
    do throws(RaftError) {
      try handleProposal([Entry(kind: .confChangeV2)], &leadership)
      note(.info, "initiating automatic transition out of joint configuration \(tracker.config)")
    } catch {
      note(.debug, "not initiating automatic transition out of joint configuration \(tracker.config): \(error.etcdDescription)")
    }
  }
}
