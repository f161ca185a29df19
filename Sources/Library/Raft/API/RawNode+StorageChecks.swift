extension RawNode {
  /// Halts the node if its storage lacks entries whose write was acknowledged. The node applies entries from a cache, so it would otherwise
  /// run on without ever reading them back.
  @inline(__always)
  mutating func checkLogIsStored() {
    // The storage catches up with a pending snapshot only when that is written.
    guard checksStorage, !replica.log.hasNextOrInProgressSnapshot else { return }
    if replica.log.storage.lastIndex() < replica.log.unstable.offset - 1 { haltWithoutEntries() }
  }

  @inline(never)
  private mutating func haltWithoutEntries() {
    replica.halt(
      "the stored log ends at index \(replica.log.storage.lastIndex()), although the write of index \(replica.log.unstable.offset - 1) "
        + "was acknowledged; first write each Ready.storageWrite to the node's own storage, and not to a copy of it")
  }

  /// Halts the node if the application has compacted entries that are committed only on the fast track (rule R12).
  @inline(__always)
  mutating func checkCompaction() {
    guard checksStorage, replica.log.applying > replica.log.committed else { return }
    if replica.log.storage.firstIndex() - 1 > replica.log.committed { haltAfterEarlyCompaction() }
  }

  @inline(never)
  private mutating func haltAfterEarlyCompaction() {
    replica.halt(
      "the log is compacted up to index \(replica.log.storage.firstIndex() - 1), beyond the classic commit index \(replica.log.committed); "
        + "with enableFastPath, compact no further than compactionIndexMax, or store snapshots through SnapshotDrafts (R12)")
  }

  /// Refuses a snapshot without voters, from which the node could never take part in an election.
  func requireVoters() throws(RaftError) {
    guard replica.tracker.progress.count == 0, replica.log.applied > 0 else { return }
    throw .halted(
      "the storage names no voters at index \(replica.log.applied); return them from Storage.initialState(), for example through "
        + "appliedConfState, and give each snapshot the result of membership(at:)")
  }

  /// Halts a new node that would take the first change in its log for the whole membership, and might then elect itself. That happens if
  /// the founders are named only by a snapshot at index 0, which no leader sends.
  mutating func checkFoundersAreKnown() {
    guard replica.tracker.progress.count == 0, replica.log.entry(at: 1)?.kind == .normal else { return }
    replica.halt("the log does not name the cluster's founders; start this node from the same snapshot at index 0 as they did")
  }
}
