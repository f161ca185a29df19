/// Rule D10: a leader sends a follower nothing else until it knows how the transfer of a snapshot has ended. Only the application can tell
/// a slow transfer from a lost one, so the leader guesses only if the application's reports leave that open.
extension Replica {
  /// Handles the application's report of whether a snapshot was delivered.
  mutating func handleSnapshotStatus(_ message: Message, _ position: Int, _ leadership: inout Leadership) {
    let isAnotherUnderWay: Bool = leadership.snapshots.noteReport(about: message.from)
    // A transport may give up a transfer when it begins the next, and yet another would replace that one in turn.
    guard message.reject && isAnotherUnderWay else { return endSnapshotTransfer(position, succeeded: !message.reject) }
    // It may also report one failure for both, so no further report is certain.
    if !config.rules.legacy.expectsEveryReport { leadership.snapshots.notePossibleFailure(of: message.from) }
  }

  mutating func tickSnapshotTransfers(_ leadership: inout Leadership) {
    let awaitsReports: Bool = hearsSnapshotReports && !broken.contains(.slowSnapshotRepeated)
    for follower in leadership.snapshots.tick(progress: tracker.progress, electionTicks: config.electionTicks) {
      guard let position: Int = tracker.progress.position(of: follower) else { continue }
      note(.info, "\(name) asks \(follower.hexadecimalName) whether it has the snapshot, since nobody has reported that")
      let hasArrived: Bool = tracker.progress.match(at: position) >= tracker.progress[at: position].pendingSnapshot
      if awaitsReports && !hasArrived && !leadership.snapshots.mayHaveFailed(follower) {
        // The follower answers this with its commit index, in case its acknowledgement of the snapshot was lost.
        send(Message(kind: .append, to: follower))
      } else {
        // The leader probes after the snapshot, and sends it again only if the follower rejects that.
        endSnapshotTransfer(position, succeeded: true)
      }
    }
  }

  private mutating func endSnapshotTransfer(_ position: Int, succeeded: Bool) {
    guard tracker.progress[at: position].state == .snapshot else { return }
    // After a failure, probing resumes from the match index.
    if !succeeded { tracker.progress[at: position].abortSnapshot() }
    tracker.progress[at: position].becomeProbe()
    note(
      .debug,
      "\(name) snapshot \(succeeded ? "succeeded" : "failed"), resumed sending replication messages to "
        + "\(tracker.progress.ids[position].hexadecimalName) [\(tracker.progress[at: position])]")
    // Either way, pause appends until the follower responds to an append or a heartbeat.
    tracker.progress[at: position].messageAppendFlowPaused = true
  }
}
