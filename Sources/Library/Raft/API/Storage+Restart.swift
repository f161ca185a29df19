/// Reconciles a storage with the index that the application has already applied.
extension Storage {
  /// Returns the membership as of the entry at `applied`.
  ///
  /// - Parameters:
  ///   - trustsSaved: Whether to take a membership that the application has saved, even if the log shows that it is out of date.
  ///   - mayLackNotes: Whether the application may have rejected a change that the storage has no note of.
  func membership(asOf applied: LogIndex, from initial: InitialState, trustsSaved: Bool, mayLackNotes: Bool) throws(RaftError) -> ConfState
  {
    let stored: ConfState = initial.confState
    if membershipSource != .snapshot, !trustsSaved, let members: ConfState = try unchangedMembership(asOf: applied) { return members }
    if membershipSource == .applied { return stored }
    // Look at the log first, because a storage may create its snapshot on demand.
    var changes: [Entry] = try confChanges(after: 0, through: applied)
    // All founders count at once (rule D7).
    let isInsideBootstrap: Bool = changes.first?.index == 1 && changes.last?.index == applied && changes.last?.term == 1
    if isInsideBootstrap && !trustsSaved { changes = try confChanges(after: 0, through: lastIndex()).filter { $0.term == 1 } }
    guard !changes.isEmpty, let snapshot: Snapshot = try availableSnapshot() else { return stored }
    // Without the snapshot's voters to start from, replaying the later changes would yield only some of the voters.
    if stored.voters.isEmpty && snapshot.index > 0 { return stored }
    // A storage that does not say which membership it returns may already include the changes after the snapshot.
    let mayBeCurrent: Bool = membershipSource == .unspecified && !stored.voters.isEmpty
    if mayBeCurrent && stored != snapshot.confState { return stored }

    let blank = Changer(tracker: ProgressTracker(inflightMessagesMax: 1, inflightBytesMax: .max), lastIndex: lastIndex())
    var changer: Changer = blank
    changer.tracker = try blank.restore(stored)
    let before: ConfState = changer.tracker.confState
    for entry in changes where entry.index > snapshot.index {
      if let rejection: RejectedChange = initial.rejectedChanges.first(where: { $0.index == entry.index }) {
        changer.tracker = try blank.restore(rejection.members)
        continue
      }
      // An invalid change had no effect the first time either.
      guard let change = try? entry.confChange(), let changed = try? changer.applying(change.asV2) else { continue }
      let isFounding: Bool = changes[0].index == 1 && entry.term == 1
      let isAutomatic: Bool = change.asV2.leavesJoint && changer.tracker.config.autoLeave
      let dependsOnAnswer: Bool = !isFounding && !isAutomatic && changed.confState != changer.tracker.confState
      if mayLackNotes && dependsOnAnswer {
        throw .halted(
          "this MemoryStorage was rebuilt, so it cannot tell whether the membership change at index \(entry.index) was rejected; save "
            + "the result of membership(at:) with the state machine, and assign it to MemoryStorage.appliedConfState")
      }
      changer.tracker = changed
    }
    if changer.tracker.confState == before { return stored }
    if mayBeCurrent {
      throw .halted(
        "the log changes the membership between the snapshot at \(snapshot.index) and applied \(applied), but the storage returns the "
          + "snapshot's membership; implement Storage.membershipSource, and return .snapshot to have those changes applied, or .applied if "
          + "the application rejected them")
    }
    return changer.tracker.confState
  }

  /// The latest snapshot's membership, if the log shows that it still holds at `applied` (rule D8). What the application has saved is older
  /// if it crashed just after it had stored a leader's snapshot.
  private func unchangedMembership(asOf applied: LogIndex) throws(RaftError) -> ConfState? {
    guard let snapshot: Snapshot = try availableSnapshot(), !snapshot.confState.voters.isEmpty else { return nil }
    let isLogComplete: Bool = snapshot.index <= applied && firstIndex() <= snapshot.index + 1
    guard isLogComplete, try confChanges(after: snapshot.index, through: applied).isEmpty else { return nil }
    return snapshot.confState
  }

  /// Returns the index after which a restarted node delivers entries. An `applied` of 0 stands for the latest snapshot.
  ///
  /// - Throws: ``RaftError/halted(_:)`` if the log cannot bring a state machine at `applied` up to date.
  func restartIndex(applied: LogIndex) throws(RaftError) -> LogIndex {
    let latest: Snapshot? = try availableSnapshot()
    if let latest { try requireEntries(after: max(applied, latest.index)) }
    let snapshot: Snapshot = latest ?? Snapshot()
    if applied == 0 { return snapshot.index }
    let lacksEntries: Bool = applied < firstIndex() - 1
    let coveredChanges: [Entry] = try confChanges(after: applied, through: snapshot.index)
    let stored: ConfState
    do { stored = try initialState().confState } catch { throw .storage(error) }
    let startsFromSnapshot: Bool = membershipSource != .applied && stored == snapshot.confState
    // The node would deliver membership changes again that the snapshot's membership already includes.
    let wouldRepeatChanges: Bool = startsFromSnapshot && !coveredChanges.isEmpty
    if lacksEntries || wouldRepeatChanges {
      throw .halted(
        "applied \(applied) is behind the snapshot at \(snapshot.index); restore the state machine from Storage.snapshot(), and set "
          + "Config.applied to the snapshot's index")
    }
    return applied
  }

  /// Refuses a log that is compacted beyond `index`, the newest state from which the application can start.
  private func requireEntries(after index: LogIndex) throws(RaftError) {
    let lastCompacted: LogIndex = firstIndex() - 1
    guard index < lastCompacted else { return }
    throw .halted(
      "the entries \(index + 1) to \(lastCompacted) are compacted, but no snapshot has them; if the state machine has saved them, set "
        + "Config.applied, and otherwise remove this node from the cluster, and add it again under a new ID")
  }

  /// Returns the latest snapshot, or nil if a storage that creates snapshots on demand has none ready.
  private func availableSnapshot() throws(RaftError) -> Snapshot? {
    do { return try snapshot() } catch {
      if error == .snapshotTemporarilyUnavailable && membershipSource != .snapshot { return nil }
      throw .storage(error)
    }
  }

  private func confChanges(after start: LogIndex, through end: LogIndex) throws(RaftError) -> [Entry] {
    try StorageBox(self).confChanges(after: start, through: end)
  }
}

extension AnyStorage {
  /// Returns the configuration changes that the log still holds in a range of indexes.
  final func confChanges(after start: LogIndex, through end: LogIndex) throws(RaftError) -> [Entry] {
    let pageBytesMax: UInt64 = 1 << 20
    let last: LogIndex = min(end, lastIndex())
    var scanned: LogIndex = max(start, firstIndex() - 1)
    var changes: [Entry] = []
    while scanned < last {
      let page: [Entry]
      do { page = try entries(from: scanned + 1, to: last + 1, sizeInBytesMax: pageBytesMax) } catch { throw .storage(error) }
      if page.isEmpty { throw .storage(.unavailable) }
      changes += page.filter { $0.kind.isConfChange }
      scanned += LogIndex(page.count)
    }
    return changes
  }
}
