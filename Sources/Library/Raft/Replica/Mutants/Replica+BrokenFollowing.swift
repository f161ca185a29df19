/// Mutants that mishandle commit indexes, truncations and snapshots.
extension Replica {
  /// Returns the commit indexes for a heartbeat, which a correct leader has clamped to the follower's match index.
  @inline(__always)
  mutating func mutated(sent indexes: CommitIndexes) -> CommitIndexes {
    var indexes: CommitIndexes = indexes
    if broken.contains(.heartbeatCommitUnclamped) { indexes.classic = log.committed }
    if broken.contains(.heartbeatFastUnclamped) || neverClampsFast { indexes.fast = log.knownCommit }
    return indexes
  }

  /// Returns the commit indexes to take from the leader's message, which a correct follower has clamped to the last matching index.
  @inline(__always)
  mutating func mutated(learned indexes: CommitIndexes, from message: Message) -> CommitIndexes {
    var indexes: CommitIndexes = indexes
    if broken.contains(.fastFrontierFalls) { log.fast = min(log.fast, message.fastCommit) }
    if broken.contains(.commitClampedByOwnLog) { indexes.classic = min(message.commit, log.lastIndex) }
    if broken.contains(.fastFrontierClampedByOwnLog) { indexes.fast = min(message.fastCommit, log.lastIndex) }
    if neverClampsFast { indexes.fast = max(message.fastCommit, message.commit) }
    return indexes
  }

  @inline(__always)
  private var neverClampsFast: Bool { broken.contains(.fastFrontierUnclamped) }

  /// Returns the truncated entries to demote after an append. A mutant may also empty the slots.
  @inline(__always)
  mutating func mutated(truncated cut: [Entry], isConflict: Bool) -> [Entry] {
    if broken.isSound { return cut }
    let kept: [Entry] = broken.contains(.cutEntriesDropped) ? [] : cut
    guard broken.contains(.slotsAboveConflictDropped), isConflict else { return kept }
    demote(kept)
    slots.removeAll()
    return []
  }

  /// Returns the entries above a restored snapshot to demote. A mutant may also empty the slots.
  mutating func mutated(aboveSnapshot cut: [Entry]) -> [Entry] {
    if broken.contains(.snapshotWipesSlots) { slots.removeAll() }
    return broken.contains(.rebasingDropsEntries) ? [] : cut
  }
}

extension BrokenRules {
  func mutated(_ offer: SnapshotOffer) -> SnapshotOffer {
    var offer: SnapshotOffer = offer
    if contains(.olderSnapshotRestored) { offer.isObsolete = false }
    if contains(.outgrownSnapshotRejected) { offer.takesAnyMembership = false }
    if contains(.snapshotOfStrangersRestored) { offer.namesReceiver = true }
    return offer
  }
}
