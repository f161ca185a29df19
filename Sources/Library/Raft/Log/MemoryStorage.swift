/// In-memory storage (etcd/raft's `MemoryStorage`). The simulator uses it as a node's disk.
public struct MemoryStorage: Storage, Hashable {
  /// The stored hard state.
  public private(set) var hardState = HardState()
  /// The stored self-approved entries, in index order.
  public var slots: [Entry] { held.elements }
  /// The configuration as of ``Config/applied``, for applications that persist their own state. If this is nil, a restarted node derives it
  /// from the snapshot and the log. Set it if you rebuild the storage at each start, because the log does not show rejected changes.
  public var appliedConfState: ConfState?
  /// The rejected changes after the latest snapshot, in index order.
  package private(set) var rejectedChanges: [RejectedChange] = []
  /// Whether a node has run on this very storage, and so has told it of each rejection.
  var hasServedNode: Bool = false
  /// Whether compaction beyond the classic commit index is allowed, in violation of rule R12. Only a mutant sets this.
  package var compactsBeyondCommit = false
  private var held = FrontTrimmedArray<Entry>()
  private var latest = Snapshot()
  /// `log[0]` is a dummy entry for the last compacted index. The log is paged so that copies share their common prefix.
  private var log = PagedArray([Entry()])

  /// The entries from ``firstIndex()`` on, in pages that they share with this storage.
  package var sharedEntries: PagedArray<Entry> {
    var entries = log
    entries.removeFirst(1)
    return entries
  }

  /// Creates empty storage for a new node. It has no members until a snapshot or configuration change adds them.
  public init() {}

  /// Creates storage whose log starts after `snapshot`, as in a bootstrapped cluster.
  public init(snapshot: Snapshot, hardState: HardState) {
    latest = snapshot
    log = PagedArray([Entry(term: snapshot.term, index: snapshot.index)])
    self.hardState = hardState
  }

  /// Returns the state that a node loads at startup.
  public func initialState() -> InitialState {
    var state = InitialState(hardState: hardState, confState: appliedConfState ?? latest.confState, slots: slots)
    state.rejectedChanges = rejectedChanges
    return state
  }

  /// Which membership ``initialState()`` returns.
  public var membershipSource: MembershipSource { appliedConfState == nil ? .snapshot : .applied }

  /// Returns the index of the first entry that has not been compacted.
  public func firstIndex() -> LogIndex { log[0].index + 1 }

  /// Returns the index of the last entry.
  public func lastIndex() -> LogIndex { log[0].index + LogIndex(log.count) - 1 }

  /// Returns the latest snapshot.
  public func snapshot() -> Snapshot { latest }

  /// Returns the entries in `first..<end`, limited to `sizeInBytesMax` bytes but always at least one.
  public func entries(from first: LogIndex, to end: LogIndex, sizeInBytesMax: UInt64) throws(StorageError) -> [Entry] {
    let offset = log[0].index
    if first <= offset { throw .compacted }
    if end > lastIndex() + 1 || first > end || log.count == 1 { throw .unavailable }
    return log.elements(in: Int(first - offset)..<Int(end - offset)).prefix(sizeInBytesMax: sizeInBytesMax)
  }

  /// Returns the entry at `index`, or nil if it is compacted or past the end of the log.
  package func entry(at index: LogIndex) -> Entry? {
    index > log[0].index && index <= lastIndex() ? log[Int(index - log[0].index)] : nil
  }

  /// Returns the term of the entry at `index`.
  public func term(at index: LogIndex) throws(StorageError) -> Term {
    let offset = log[0].index
    if index < offset { throw .compacted }
    if index - offset >= LogIndex(log.count) { throw .unavailable }
    return log[Int(index - offset)].term
  }
}

extension MemoryStorage {
  /// Atomically stores the write from a ``Ready`` or a storage append message. An outdated snapshot is skipped, since storage already
  /// covers it.
  ///
  /// - Throws: ``StorageError/gap(last:first:)`` if the entries would leave a gap in the log. Storage is left unchanged.
  public mutating func write(_ write: StorageWrite) throws(StorageError) {
    if let first = write.entries.first {
      let last = max(lastIndex(), write.snapshot?.index ?? 0)
      if first.index > last + 1 { throw .gap(last: last, first: first.index) }
    }
    if let snapshot = write.snapshot, isNewer(snapshot) { try applySnapshot(snapshot) }
    if let state = write.hardState { hardState = state }
    try append(write.entries)
    if !write.slotWrites.isEmpty { held.apply(write.slotWrites) }
  }

  /// Stores a note from the node.
  public mutating func store(_ note: StorageNote) {
    switch note {
    case .lostState(let state): hardState = state
    case .rejectedChange(let change):
      // A node that applies its log again also rejects the same changes again.
      if change.index > rejectedChanges.last?.index ?? latest.index { rejectedChanges.append(change) }
    }
  }

  /// Stores a hard state.
  public mutating func setHardState(_ state: HardState) { hardState = state }

  /// Replaces the log with a snapshot. This method does not remove the self-approved entries that the snapshot covers. The ``SlotWrite``
  /// values in the same storage write remove them (rule R15).
  ///
  /// Empty storage also takes a snapshot at index 0, which founds a cluster with the snapshot's members.
  ///
  /// - Throws: ``StorageError/snapshotOutOfDate`` if the snapshot is no newer than the stored one.
  public mutating func applySnapshot(_ snapshot: Snapshot) throws(StorageError) {
    guard isNewer(snapshot) else { throw .snapshotOutOfDate }
    latest = snapshot
    appliedConfState = nil
    rejectedChanges = []
    log = PagedArray([Entry(term: snapshot.term, index: snapshot.index)])
  }

  private func isNewer(_ snapshot: Snapshot) -> Bool { snapshot.index > latest.index || lastIndex() == 0 }

  /// Stores a snapshot of the application's state at `index` as the latest snapshot. This does not compact the log.
  ///
  /// Pass the result of ``RawNode/membership(at:)`` as `confState`. If it is nil or has no voters, the previous snapshot's is kept.
  ///
  /// - Throws: ``StorageError/snapshotOutOfDate``, ``StorageError/unavailable`` if `index` is past the end of the log, or
  ///   ``StorageError/beyondCommit(index:commit:)``.
  @discardableResult
  public mutating func createSnapshot(at index: LogIndex, confState: ConfState?, data: [UInt8]) throws(StorageError) -> Snapshot {
    if index <= latest.index { throw .snapshotOutOfDate }
    if index > lastIndex() { throw .unavailable }
    try requireClassicCommit(of: index)
    latest.index = index
    latest.term = try term(at: index)
    if let confState, !confState.voters.isEmpty { latest.confState = confState }
    latest.data = data
    rejectedChanges.removeAll { $0.index <= index }
    return latest
  }

  /// Discards the entries up to and including `index`, except those after the latest snapshot, which a restart or a follower would need.
  ///
  /// - Throws: ``StorageError/compacted`` if they are already compacted, ``StorageError/unavailable`` if `index` is past the end of the
  ///   log, or ``StorageError/beyondCommit(index:commit:)``.
  public mutating func compact(to index: LogIndex) throws(StorageError) {
    try requireCompactable(index)
    let covered: LogIndex = min(index, latest.index)
    if covered >= firstIndex() { try discardEntries(through: covered) }
  }

  private func requireCompactable(_ index: LogIndex) throws(StorageError) {
    if index < firstIndex() { throw .compacted }
    if index > lastIndex() { throw .unavailable }
    try requireClassicCommit(of: index)
  }

  /// Compacts the log of a storage whose snapshots are kept elsewhere, as in a replay.
  package mutating func discardEntries(through index: LogIndex) throws(StorageError) {
    try requireCompactable(index)
    let offset = log[0].index
    let position = Int(index - offset)
    let term = log[position].term
    log.removeFirst(position)
    log[0] = Entry(term: term, index: index)
  }

  /// Appends entries, first truncating the log from their first index onward. Entries at compacted indexes are skipped.
  ///
  /// - Throws: ``StorageError/gap(last:first:)``.
  public mutating func append(_ entries: [Entry]) throws(StorageError) {
    if entries.isEmpty { return }
    let firstNew = entries[0].index
    let first = firstIndex()
    if entries[entries.count - 1].index < first { return }
    if firstNew > lastIndex() + 1 { throw .gap(last: lastIndex(), first: firstNew) }
    let skipped = firstNew < first ? Int(first - firstNew) : 0
    let start = max(firstNew, first)
    let position = Int(start - log[0].index)
    log.truncate(to: position)
    if entries.count == 1 { log.append(entries[0]) } else { log.append(contentsOf: entries[skipped...]) }
  }

  /// Rule R12: with the fast track on, entries beyond the classic commit index must not be compacted or snapshotted, because they may still
  /// have to be reported to a candidate.
  private func requireClassicCommit(of index: LogIndex) throws(StorageError) {
    if hardState.incarnation > 0 && index > hardState.commit && !compactsBeyondCommit {
      throw .beyondCommit(index: index, commit: hardState.commit)
    }
  }
}

extension FrontTrimmedArray<Entry> {
  /// Makes changes to stored self-approved entries, in order.
  fileprivate mutating func apply(_ changes: [SlotWrite]) {
    // Slots are usually removed from the lowest index up, and such a run is cheaper to remove at once.
    var runLength = 0
    for position in changes.indices {
      if case .remove(let index) = changes[position], runLength < count, self[runLength].index == index {
        runLength += 1
        continue
      }
      if runLength > 0 { removeFirst(runLength) }
      runLength = 0
      apply(changes[position])
    }
    if runLength > 0 { removeFirst(runLength) }
  }

  @inline(__always)
  private mutating func apply(_ change: consuming SlotWrite) {
    switch consume change {
    case .insert(let entry):
      let position = position(of: entry.index)
      if position < count && self[position].index == entry.index {
        self[position] = entry
      } else {
        insert(entry, at: position)
      }
    case .remove(let index):
      if let position = position(at: index) { remove(at: position) }
    }
  }
}

extension MemoryStorage: StateEncodable {
  package func encode(into encoder: inout StateEncoder) {
    encoder.encode(hardState)
    encoder.encode(appliedConfState)
    encoder.encode(held)
    encoder.encode(latest)
    encoder.encode(log)
    if !rejectedChanges.isEmpty { encoder.encode(rejectedChanges) }
  }
}

extension MemoryStorage: StateArchivable {
  /// Archives what ``serialize(with:)`` leaves out, because recordings before release 0.13 don't have it.
  mutating func serializeRejections(through archive: inout some StateArchive) {
    archive.serialize(&rejectedChanges, blank: RejectedChange(index: 0, members: ConfState()))
  }

  package mutating func serialize(with archive: inout some StateArchive) {
    archive.serialize(&hardState)
    archive.serialize(&appliedConfState, blank: ConfState()) { $0.serialize(&$1) }
    var slots = slots
    archive.serialize(&slots)
    archive.serialize(&latest)
    var before = log[0].position
    archive.serialize(&before.term)
    archive.serialize(counter: &before.index)
    var entries = log.elements(in: 1..<log.count)
    archive.serialize(&entries)
    guard archive.isReading else { return }
    let follow = entries.enumerated().allSatisfy { $1.index == before.index &+ LogIndex($0) &+ 1 }
    if !follow { return archive.refuse("the stored entries are not contiguous") }
    held = FrontTrimmedArray(slots)
    log = PagedArray([Entry(term: before.term, index: before.index)] + entries)
  }
}

extension MemoryStorage {
  /// Copies the contents of another storage.
  ///
  /// - Throws: Any error from reading it.
  init(copying storage: AnyStorage) throws(StorageError) {
    let initial = try storage.initialState()
    if storage is StorageBox<MemoryStorage> {
      // A `MemoryStorage` is copy-on-write, so it can be copied in constant time.
      self = storage.memory
      (appliedConfState, compactsBeyondCommit) = (initial.confState, false)
      return
    }
    hardState = initial.hardState
    appliedConfState = initial.confState
    held = FrontTrimmedArray(initial.slots)
    rejectedChanges = initial.rejectedChanges
    latest = try storage.snapshot()
    let (first, last) = (storage.firstIndex(), storage.lastIndex())
    log = PagedArray([Entry(term: try storage.term(at: first - 1), index: first - 1)])
    if last >= first { log.append(contentsOf: try storage.entries(from: first, to: last + 1, sizeInBytesMax: .max)[...]) }
  }

  /// Replaces the latest snapshot without validation. Used during replay, where the recording specifies the snapshot that the node read.
  package mutating func replaceSnapshot(by snapshot: Snapshot) { latest = snapshot }
}
