/// Rule D1: etcd/raft lets an application store the entries, the hard state and the snapshot of a `Ready` one after the other. After a
/// crash between them, the hard state is older than the log, and the node infers what it lacks.
extension Replica {
  /// Call this after loading the stored hard state.
  mutating func catchUpWithLog() throws(RaftError) {
    let lastTerm: Term = log.lastPosition.term
    if lastTerm > term {
      // No vote in that term was sent, because messages wait for the hard state.
      term = lastTerm
      durableTerm = lastTerm
      vote = noNode
    }
    try commitCompleteBootstrap()
    if !config.disableConfChangeValidation { try commitSupersededConfChanges() }
  }

  /// A leader appends a membership change only once the previous one is committed. A node that overlooked this could campaign two
  /// configurations behind its log, among voters that share no member with the newest quorum.
  private mutating func commitSupersededConfChanges() throws(RaftError) {
    let changes: [Entry] = try log.storage.confChanges(after: log.committed, through: log.lastIndex)
    guard changes.count > 1, let newest: Entry = changes.last else { return }
    // The changes of a bootstrap are valid only together.
    let isBootstrap: Bool = newest.term == 1 && tracker.voterNodes.isEmpty
    if !isBootstrap { log.commit(to: changes[changes.count - 2].index) }
  }

  /// Whether the node ignores entries, because its next `Ready` has a snapshot. An application that stored the entries first would lose
  /// them to the snapshot. The leader sends them again.
  @inline(__always)
  var awaitsSnapshotWrite: Bool { log.hasNextOrInProgressSnapshot && writesSnapshotAlone && log.unstable.nextSnapshot != nil }

  /// The fast track needs atomic writes anyway, and a message to the append thread is one write.
  @inline(__always)
  var writesSnapshotAlone: Bool { !config.rules.legacy.needsAtomicWrites && !fastPath && !config.asyncStorageWrites }
}
