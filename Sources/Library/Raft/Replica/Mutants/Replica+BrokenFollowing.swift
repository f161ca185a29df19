/// Mutants that mishandle commit indexes, truncations and snapshots.
extension Replica {
  /// Injects bugs for tests: a heartbeat's commit indexes are not clamped to the follower's match index. A correct node gets `indexes`
  /// back.
  @inline(__always)
  mutating func mutated(sent indexes: CommitIndexes) -> CommitIndexes {
    var indexes: CommitIndexes = indexes
    if broken.contains(.heartbeatCommitUnclamped) { indexes.classic = log.committed }
    if broken.contains(.heartbeatFastUnclamped) || neverClampsFast { indexes.fast = log.knownCommit }
    return indexes
  }

  /// Injects bugs for tests: a follower takes the leader's commit indexes beyond the last matching entry, or lowers its fast one. A correct
  /// node gets `indexes` back.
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

  /// Injects bugs for tests: an append discards the truncated entries, which must be kept in slots, or empties the slots. A correct node
  /// gets `cut` back.
  @inline(__always)
  mutating func mutated(truncated cut: [Entry], isConflict: Bool) -> [Entry] {
    if broken.isSound { return cut }
    let kept: [Entry] = broken.contains(.cutEntriesDropped) ? [] : cut
    guard broken.contains(.slotsAboveConflictDropped), isConflict else { return kept }
    demote(kept)
    slots.removeAll()
    return []
  }

  /// Injects bugs for tests: restoring a snapshot discards the entries above it, which must be kept in slots, or empties the slots. A
  /// correct node gets `cut` back.
  mutating func mutated(aboveSnapshot cut: [Entry]) -> [Entry] {
    if broken.contains(.snapshotWipesSlots) { slots.removeAll() }
    return broken.contains(.rebasingDropsEntries) ? [] : cut
  }
}

extension BrokenRules {
  /// Injects bugs for tests into the checks that decide whether a follower restores a snapshot. A correct node gets `offer` back.
  func mutated(_ offer: SnapshotOffer) -> SnapshotOffer {
    var offer: SnapshotOffer = offer
    if contains(.olderSnapshotRestored) { offer.isObsolete = false }
    if contains(.outgrownSnapshotRejected) { offer.takesAnyMembership = false }
    if contains(.snapshotOfStrangersRestored) { offer.namesReceiver = true }
    return offer
  }
}
