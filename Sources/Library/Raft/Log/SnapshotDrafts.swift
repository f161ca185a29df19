/// Holds copies of the application's state until they can be written to storage as snapshots.
///
/// On the fast track, the applied index can be ahead of the highest index that may be compacted (rule R12). When a snapshot is due, keep
/// the state here, and write it to storage once the stored commit index has caught up:
///
/// ```
/// applied              ──────────●       keep(…): capture the state at this index
/// stored commit index  ───────●  ·       too early to publish
///                      ──────────●       publish(in:) returns the snapshot
/// ```
///
/// At most two states are held, the oldest and the newest, so a steady stream of newer states cannot postpone publishing forever.
public struct SnapshotDrafts: Hashable, Sendable {
  private var states: [Snapshot] = []

  /// Creates an empty set of drafts.
  public init() {}

  /// Whether no draft snapshot is waiting to be written to storage.
  public var isEmpty: Bool { states.isEmpty }

  /// Holds a copy of the application's state at `index` until it can be published. Get `members` from
  /// ``RawNode/membership(at:)``.
  public mutating func keep(_ data: [UInt8], at index: LogIndex, members: ConfState) {
    if let last = states.last, last.index >= index { return }
    if states.count > 1 { states.removeLast() }
    // Leave the term at 0 for `publish(in:)` to fill in. A new leader may change the term of the entry at `index` until that entry is
    // classically committed (rule R15).
    states.append(Snapshot(data: data, confState: members, index: index, term: 0))
  }

  /// Removes and returns the newest draft snapshot whose index is committed in `storage`. The caller must write the snapshot to storage
  /// before making any other write.
  ///
  /// - Returns: The snapshot, or nil if none is ready.
  /// - Throws: Any error from reading storage. In that case, no drafts are removed.
  public mutating func publish(in storage: some Storage) throws(StorageError) -> Snapshot? {
    if states.isEmpty { return nil }
    // Use the stored commit index, not the node's. With asynchronous writes, committed entries may not be on this disk yet.
    let commit = try storage.initialState().hardState.commit
    guard let position = states.lastIndex(where: { $0.index <= min(commit, storage.lastIndex()) }) else { return nil }
    var snapshot = states[position]
    let latest: Snapshot = try storage.snapshot()
    let isNewer = snapshot.index > latest.index
    // An application that tracks the membership by its changes knows none until the first one.
    if snapshot.confState.voters.isEmpty { snapshot.confState = latest.confState }
    if isNewer { snapshot.term = try storage.term(at: snapshot.index) }
    states.removeFirst(position + 1)
    return isNewer ? snapshot : nil
  }
}
