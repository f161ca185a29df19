extension Replica {
  /// Sends a follower a snapshot, because what it lacks is compacted.
  ///
  /// - Returns: whether one was sent.
  mutating func sendSnapshot(_ position: Int, _ leadership: inout Leadership) -> Bool {
    let to = tracker.progress.ids[position]
    if !tracker.progress[at: position].recentActive {
      note(.debug, "ignore sending snapshot to \(to.hexadecimalName) since it is not recently active")
      return false
    }
    let snapshot: Snapshot
    do { snapshot = try latestSnapshot() } catch {
      note(.debug, "\(name) failed to send snapshot to \(to.hexadecimalName) because snapshot is temporarily unavailable")
      if error.isTransient { noteUnreadable("the latest snapshot", error) }
      return false
    }
    guard !snapshot.isEmpty else {
      haltWithoutSnapshot(for: position)
      return false
    }
    if !config.sendsOutgrownSnapshots && !snapshot.confState.names(to) {
      withhold(snapshot, from: position, &leadership)
      return false
    }
    note(
      .debug,
      "\(name) [firstindex: \(log.firstIndex), commit: \(log.committed)] sent snapshot[index: \(snapshot.index), term: \(snapshot.term)] to "
        + "\(to.hexadecimalName) [\(tracker.progress[at: position])]")
    tracker.progress[at: position].becomeSnapshot(snapshot.index)
    note(.debug, "\(name) paused sending replication messages to \(to.hexadecimalName) [\(tracker.progress[at: position])]")
    record(.snapshotSent(to: to, position: snapshot.position))
    var message = Message(kind: .snapshot, to: to)
    message.snapshot = snapshot
    send(message)
    return true
  }

  /// Stops, because nothing can be sent to a follower: the entries that it needs are gone, and no snapshot stands for them.
  private mutating func haltWithoutSnapshot(for position: Int) {
    let match = tracker.progress[at: position].match
    if match > log.lastIndex {
      halt("node \(tracker.progress.ids[position]) has acknowledged \(match), and this log ends at \(log.lastIndex): it was cut or lost")
    } else {
      halt("entries are compacted but storage has no snapshot")
    }
  }

  /// Keeps a snapshot back from a member that joined after it was taken, which would refuse it and be sent it again for ever. The application is
  /// asked for a newer one, once. Until then the leader looks at the latest snapshot at each of the member's signs of life.
  private mutating func withhold(_ snapshot: Snapshot, from position: Int, _ leadership: inout Leadership) {
    tracker.progress[at: position].messageAppendFlowPaused = true
    if leadership.snapshotOutgrown == snapshot.index { return }
    leadership.snapshotOutgrown = snapshot.index
    let member = tracker.progress.ids[position]
    snapshotRequest = SnapshotRequest(node: member, newerThan: snapshot.index)
    record(.snapshotWithheld(to: member, position: snapshot.position))
    note(
      .warning,
      "\(name) sends no snapshot [index: \(snapshot.index), term: \(snapshot.term)] to \(member.hexadecimalName), which is no member in it; "
        + "a newer one is needed")
  }

  /// Sends the snapshot that was asked for, if it is there.
  mutating func sendAwaitedSnapshot() {
    guard let latest = try? latestSnapshot(), latest.index > snapshotOutgrown else { return }
    lead { replica, leadership in
      leadership.snapshotOutgrown = 0
      for position in replica.tracker.progress.indices where latest.confState.names(replica.tracker.progress.ids[position]) {
        let progress = replica.tracker.progress[at: position]
        guard replica.tracker.progress.ids[position] != replica.id, progress.next < replica.log.firstIndex else { continue }
        replica.tracker.progress[at: position].messageAppendFlowPaused = false
        replica.sendAppend(position, &leadership)
      }
    }
  }

  /// Takes the transport's word on how the delivery of a snapshot ended.
  mutating func handleSnapshotStatus(_ message: Message, _ position: Int) {
    guard tracker.progress[at: position].state == .snapshot else { return }
    let from = message.from.hexadecimalName
    if message.reject {
      // Probing must start from what was known before, not from the snapshot.
      tracker.progress[at: position].abortSnapshot()
      tracker.progress[at: position].becomeProbe()
      note(
        .debug, "\(name) snapshot failed, resumed sending replication messages to \(from) [\(tracker.progress[at: position])]")
    } else {
      tracker.progress[at: position].becomeProbe()
      note(
        .debug, "\(name) snapshot succeeded, resumed sending replication messages to \(from) [\(tracker.progress[at: position])]")
    }
    // Either way the next message waits: for the follower's answer, or for a heartbeat.
    tracker.progress[at: position].messageAppendFlowPaused = true
  }

  /// Takes a snapshot from the leader.
  mutating func handleSnapshot(_ message: Message) throws(RaftError) {
    // A missing one counts as an empty one, which brings nothing new.
    let snapshot = message.snapshot ?? Snapshot()
    let isRestored = try restore(snapshot)
    note(
      .info,
      "\(name) [commit: \(log.committed)] \(isRestored ? "restored" : "ignored") snapshot [index: \(snapshot.index), "
        + "term: \(snapshot.term)]")
    record(.snapshotRestored(position: snapshot.position, rebased: isRestored))
    send(Message(kind: .appendResponse, to: message.from, index: isRestored ? log.lastIndex : snapshotFrontier))
    voteForHeldSlots()
  }

  /// Puts the log onto a snapshot, unless the log is as far already.
  ///
  /// - Returns: whether it was.
  private mutating func restore(_ snapshot: Snapshot) throws(RaftError) -> Bool {
    // The classic frontier decides, not what is applied (rule R15).
    if snapshot.index <= snapshotFrontier && !broken.contains(.olderSnapshotRestored) { return false }
    guard snapshot.confState.names(id) || broken.contains(.snapshotOfStrangersRestored) else {
      note(
        .warning,
        "\(name) attempted to restore snapshot but it is not in the ConfState \(snapshot.confState.protobufText); should never happen")
      return false
    }
    if try matches(snapshot.position) && !broken.contains(.matchingLogRebased) {
      let last = log.lastPosition
      note(
        .info,
        "\(name) [commit: \(log.committed), lastindex: \(last.index), lastterm: \(last.term)] fast-forwarded commit to snapshot "
          + "[index: \(snapshot.index), term: \(snapshot.term)]")
      log.commit(to: snapshot.index)
      trace(.learn, in: .full)
      settleProposals()
      return false
    }
    let nobody = ProgressTracker(inflightMessagesMax: tracker.inflightMessagesMax, inflightBytesMax: tracker.inflightBytesMax)
    let restored = try Changer(tracker: nobody, lastIndex: snapshot.index).restore(snapshot.confState)
    note(.info, "log [\(log)] starts to restore snapshot [index: \(snapshot.index), term: \(snapshot.term)]")
    // Rule R12: what stands above the snapshot may be part of a fast quorum, so it is kept: entries in slots, slots as they are.
    let cut = try entriesToDemote(above: snapshot.index)
    log.restore(snapshot)
    slots.removeCovered(through: snapshot.index)
    if broken.contains(.snapshotWipesSlots) { slots.removeAll() }
    if !broken.contains(.rebasingDropsEntries) { demote(cut) }
    // The membership is built anew; what the node knew before has no part in it.
    tracker = nobody
    switchTo(restored)
    trace(.install, demoting: cut)
    settleProposals()
    let last = log.lastPosition
    note(
      .info,
      "\(name) [commit: \(log.committed), lastindex: \(last.index), lastterm: \(last.term)] restored snapshot "
        + "[index: \(snapshot.index), term: \(snapshot.term)]")
    return true
  }

  /// Up to where a snapshot brings nothing new.
  private var snapshotFrontier: LogIndex {
    broken.contains(.snapshotShortcutReadsApplied) ? min(log.applied, log.lastIndex) : log.committed
  }
}
