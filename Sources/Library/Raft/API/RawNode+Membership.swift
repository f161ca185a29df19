extension RawNode {
  /// Applies a committed configuration change. Call this or ``rejectConfChange()`` for every such entry, in order.
  ///
  /// - Throws: ``RaftError/invalidConfChange(_:)`` if the change is invalid for the current configuration. It then counts as rejected, as
  ///   it does on every node.
  @discardableResult
  public mutating func applyConfChange(_ change: AnyConfChange) throws(RaftError) -> ConfState {
    let own: [ConfChangeV2]?
    do { own = try ownChanges() } catch {
      // Applying only some of the founders would found a smaller cluster.
      replica.halt("cannot read the entries of the bootstrap: \(error); start the node again")
      throw .storage(error)
    }
    defer {
      if !awaitedChanges.isEmpty { replica.step(applied: awaitedChanges.noteApplied()) }
      replica.checkInvariantsIfEnabled()
      noteInput(.applyConfChange(change))
    }
    if checksStorage { checkFoundersAreKnown() }
    guard let committed: Entry = awaitedChanges.oldest, !replica.config.rules.legacy.leavesMembershipToApplication else {
      return try apply([change.asV2])
    }
    if let own { return try apply(own) }
    guard departs(change.asV2, from: committed) else { return try apply([change.asV2]) }
    defer { storeRejection(at: committed.index) }
    return try apply([change.asV2])
  }

  /// Rejects the oldest committed configuration change that is still unanswered, so that the membership stays as it is. Every node must
  /// reject the same changes, so decide by the state machine alone.
  ///
  /// The library's own changes take effect all the same: those of a bootstrap, and the automatic exit from a joint configuration.
  ///
  /// - Returns: The membership afterwards.
  @discardableResult
  public mutating func rejectConfChange() -> ConfState {
    // This change has no effect. In a joint configuration it is invalid, which has none either.
    _ = try? applyConfChange(.v1(ConfChange(kind: .updateNode, node: noNode)))
    return replica.tracker.confState
  }

  /// Returns the membership as of an applied index, which a snapshot at that index must carry.
  ///
  /// - Throws: ``RaftError/membershipUnknown(_:)`` if the application cannot have applied that index, or the log is compacted beyond it.
  public func membership(at index: LogIndex) throws(RaftError) -> ConfState {
    if let change: LogIndex = awaitedChanges.indexes.first, change <= index {
      throw .membershipUnknown("\(ConfChangeRefusal.changeUnanswered(index: change))")
    }
    // The log forgets a snapshot that is being written as soon as a newer one arrives.
    let lastDelivered: LogIndex = max(replica.log.applying, memberships.newestIndex)
    guard index <= lastDelivered else { throw .membershipUnknown("no Ready has delivered index \(index) yet") }
    guard let members: ConfState = memberships.members(at: index) else {
      throw .membershipUnknown("index \(index) is older than the log, or than the index from which the node started")
    }
    return members
  }

  /// Puts changes into effect at the index of the oldest unanswered one.
  private mutating func apply(_ changes: [ConfChangeV2]) throws(RaftError) -> ConfState {
    let index: LogIndex = awaitedChanges.indexes.first ?? replica.log.applied
    for change in changes { _ = try replica.applyConfChange(change) }
    let lastCompacted: LogIndex = replica.log.storage.firstIndex() - 1
    memberships.forget(before: min(lastCompacted, index))
    memberships.add(replica.tracker.confState, from: index)
    return replica.tracker.confState
  }
}

/// Rule D8: the application may reject a committed change, or apply another in its place, as etcd/raft's README does with node ID 0.
extension RawNode {
  private func departs(_ answer: ConfChangeV2, from entry: Entry) -> Bool {
    guard let committed: AnyConfChange = try? entry.confChange() else { return false }
    return answer.changes != committed.asV2.changes || answer.transition != committed.asV2.transition
  }

  /// The changes that take effect whatever the application makes of the oldest unanswered one, or nil if that is not the library's own.
  private func ownChanges() throws(StorageError) -> [ConfChangeV2]? {
    guard !replica.config.rules.legacy.leavesMembershipToApplication, !replica.broken.contains(.ownChangeRejected) else { return nil }
    guard let entry: Entry = awaitedChanges.oldest, let change: ConfChangeV2 = try? entry.confChange()?.asV2 else { return nil }
    if change.leavesJoint && replica.tracker.config.autoLeave { return [change] }
    guard replica.isFounding(entry) else { return nil }
    if change.changes.allSatisfy({ replica.tracker.progress.position(of: $0.node) != nil }) { return [change] }
    // All founders count at once. A snapshot with only some of them would give its receivers a smaller cluster.
    var changes: [ConfChangeV2] = [change]
    while let next: Entry = try unansweredChange(at: entry.index + LogIndex(changes.count)), next.term == 1,
      let founder: AnyConfChange = try? next.confChange()
    {
      changes.append(founder.asV2)
    }
    return changes
  }

  /// The membership change at an index after the oldest unanswered one, if there is one. Only an entry that no `Ready` has delivered has
  /// to be read.
  private func unansweredChange(at index: LogIndex) throws(StorageError) -> Entry? {
    if index <= replica.log.applying { return awaitedChanges.change(at: index) }
    guard index >= replica.log.firstIndex, index <= replica.log.lastIndex else { return nil }
    return try replica.log.slice(from: index, to: index + 1, sizeInBytesMax: .max).first
  }

  /// Stores the rejection before the application can save a state that includes it. A restarted node would otherwise apply the change
  /// from its log. The storage may be rebuilt at each start, without its notes, so the node also asks for a snapshot.
  private mutating func storeRejection(at index: LogIndex) {
    guard haltReason == nil, !replica.broken.contains(.rejectionForgotten) else { return }
    replica.snapshotRequest = SnapshotRequest(node: replica.id, newerThan: index - 1)
    let rejection = RejectedChange(index: index, members: replica.tracker.confState)
    do throws(StorageError) { try storage.store(.rejectedChange(rejection)) } catch {
      replica.halt(
        "cannot store that the membership change at index \(index) was rejected: \(error); restart only with a state machine from before that index"
      )
    }
  }
}
