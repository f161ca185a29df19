extension RawNode {
  /// Halts the node if its storage lacks entries whose write was acknowledged. The node applies entries from a cache, so it would otherwise
  /// run on without ever reading them back.
  @inline(__always)
  mutating func checkLogIsStored() {
    // The storage catches up with a pending snapshot only when that is written.
    guard checksStoredLog, !replica.log.hasNextOrInProgressSnapshot else { return }
    if replica.log.storage.lastIndex() < replica.log.unstable.offset - 1 { haltWithoutEntries() }
  }

  @inline(never)
  private mutating func haltWithoutEntries() {
    replica.halt(
      "the stored log ends at index \(replica.log.storage.lastIndex()), although the write of index \(replica.log.unstable.offset - 1) "
        + "was acknowledged; first write each Ready.storageWrite to the node's own storage, and not to a copy of it")
  }
}
