/// The contiguous leader-approved log. It corresponds to etcd/raft's `log.go`, plus a second commit index for the fast track.
///
/// ```
///        applied   applying   committed   fast         unstable.offset
/// ──────────┤─────────┤───────────┤─────────┤─────── … ───────┤────────▶
/// ```
///
/// `committed` is the classic commit index. As in etcd/raft, it governs restarts, compaction and the detection of obsolete appends and
/// snapshots. Up to `fast` (the fast commit index), the entries' values are final but their terms may still change (rule R15). Entries are
/// applied up to the higher of the two indexes. With the fast track off, `fast` is always 0.
package struct RaftLog: Sendable {
  /// The stable part of the log, which the application writes.
  package internal(set) var storage: AnyStorage
  package var unstable: Unstable
  /// A cache of the end of `storage`, which is dropped once its entries are applied or replaced.
  private var lastWritten = WrittenBatch()
  private(set) var confChanges: ConfChangeIndexes
  /// The highest index known to be committed on the classic track.
  package var committed: LogIndex
  /// The highest index known to be committed on the fast track. It is not persisted.
  package var fast: LogIndex = 0
  /// The highest index delivered to the application.
  package var applying: LogIndex
  /// The highest index that the application has applied.
  package var applied: LogIndex

  /// The backoff state that pauses storage reads after a read has failed.
  package var readPause = ReadPause()

  private let applyingSizeMax: UInt64
  private var applyingSize: UInt64 = 0
  private var applyingPaused = false

  /// Creates a log backed by `storage`.
  ///
  /// - Throws: Any error from reading the last term, which is needed to compare logs.
  init(storage: AnyStorage, applyingSizeMax: UInt64) throws(StorageError) {
    self.storage = storage
    self.applyingSizeMax = applyingSizeMax
    let first = storage.firstIndex()
    let last = storage.lastIndex()
    unstable = Unstable(offset: last + 1, termBefore: try storage.term(at: last))
    confChanges = ConfChangeIndexes(unknownThrough: last)
    committed = first - 1
    applying = first - 1
    applied = first - 1
  }
}

/// Index and term lookups. These run several times per message, so they are inlined to read only the fields they need instead of copying
/// the log.
extension RaftLog {
  /// The index of the first entry that is not compacted.
  @inline(__always)
  package var firstIndex: LogIndex { unstable.firstIndex ?? storage.firstIndex() }

  /// The index of the last entry, called *lastLeader* in the fast-track rules. No storage read is needed, because the unstable log tracks
  /// the last index even when it holds no entries.
  @inline(__always)
  package var lastIndex: LogIndex { unstable.lastIndex }

  @inline(__always)
  package var lastPosition: EntryPosition {
    let last = lastIndex
    return EntryPosition(term: termOrZero(at: last), index: last)
  }

  /// The highest index that this node knows to be committed, by Raft's usual rule (`committed`) or on the fast track (`fast`).
  package var knownCommit: LogIndex { max(committed, fast) }

  /// Returns the term of the entry at `index`. The lowest valid index is ``firstIndex`` minus 1.
  ///
  /// - Throws: ``StorageError/compacted`` or ``StorageError/unavailable``.
  @inline(__always)
  package func term(at index: LogIndex) throws(StorageError) -> Term {
    if let term = unstable.term(at: index) { return term }
    if index + 1 < firstIndex { throw .compacted }
    if index > lastIndex { throw .unavailable }
    if readPause.isActive { throw readPause.error }
    return try storage.term(at: index)
  }

  /// The term of the entry at `index`, or 0 if the entry is missing or unreadable.
  @inline(__always)
  package func termOrZero(at index: LogIndex) -> Term {
    if let term = unstable.term(at: index) { return term }
    return (try? self.term(at: index)) ?? 0
  }

  /// Whether the log contains an entry with this index and term.
  ///
  /// - Throws: ``StorageError/failed(_:)``, because a transient read failure must not be mistaken for a mismatch.
  @inline(__always)
  func matches(_ position: EntryPosition) throws(StorageError) -> Bool {
    do throws(StorageError) {
      return try term(at: position.index) == position.term
    } catch {
      if error.isTransient { throw error }
      return false
    }
  }

  /// Returns the entries from `first` onward, limited to `sizeInBytesMax` bytes but always at least one.
  @inline(__always)
  package func entries(from first: LogIndex, sizeInBytesMax: UInt64) throws(StorageError) -> [Entry] {
    let last = lastIndex
    if first > last { return [] }
    if first >= unstable.offset { return unstable.slice(from: first, to: last + 1).prefix(sizeInBytesMax: sizeInBytesMax) }
    return try slice(from: first, to: last + 1, sizeInBytesMax: sizeInBytesMax)
  }

  /// All entries that are not compacted.
  package var allEntries: [Entry] { (try? entries(from: firstIndex, sizeInBytesMax: .max)) ?? [] }

  /// The entry at `index`, if it is not compacted and not beyond the end of the log.
  package func entry(at index: LogIndex) -> Entry? {
    if index >= unstable.offset {
      let position = Int(index - unstable.offset)
      return position < unstable.held.count ? unstable.held[position] : nil
    }
    guard index >= firstIndex, index <= lastIndex else { return nil }
    return readPause.isActive ? nil : try? storage.entries(from: index, to: index + 1, sizeInBytesMax: .max).first
  }

  /// Returns the entries in `first..<end`, limited to `sizeMax` bytes but always at least one.
  package func slice(from first: LogIndex, to end: LogIndex, sizeInBytesMax sizeMax: UInt64) throws(StorageError) -> [Entry] {
    if let firstIndex = unstable.firstIndex, first < firstIndex { throw .compacted }
    if first >= end { return [] }
    if first >= unstable.offset { return unstable.slice(from: first, to: end).prefix(sizeInBytesMax: sizeMax) }
    let cut = min(end, unstable.offset)
    if readPause.isActive { throw readPause.error }
    let stored = try storedEntries(from: first, to: cut, sizeInBytesMax: sizeMax)
    if end <= unstable.offset || LogIndex(stored.count) < cut - first { return stored }
    let size = stored.reduce(0) { $0 + $1.sizeInBytes }
    if size >= sizeMax { return stored }
    let rest = unstable.slice(from: unstable.offset, to: end).prefix(sizeInBytesMax: sizeMax - size)
    // `prefix` always returns at least one entry, even if that entry exceeds the limit. Drop such an entry, because `stored` already gives
    // the caller at least one entry.
    if rest.count == 1 && size + rest[0].sizeInBytes > sizeMax { return stored }
    return stored + rest
  }

  @inline(__always)
  private func storedEntries(from first: LogIndex, to end: LogIndex, sizeInBytesMax sizeMax: UInt64) throws(StorageError) -> [Entry] {
    // The application may have compacted the cached entries.
    guard let cached = lastWritten.entries(from: first, to: end), first >= storage.firstIndex() else {
      return try storage.entries(from: first, to: end, sizeInBytesMax: sizeMax)
    }
    return cached.prefix(sizeInBytesMax: sizeMax)
  }
}

extension RaftLog {
  /// Appends entries, truncating the log from their first index onward. The caller must ensure that no committed entry is truncated.
  @discardableResult
  mutating func append(_ entries: some Collection<Entry>) -> LogIndex {
    unstable.truncateAndAppend(entries)
    confChanges.noteAppended(entries)
    if unstable.offset < lastWritten.end { lastWritten = WrittenBatch() }
    return lastIndex
  }

  /// Records that storage has the entries up to `position`. The acknowledgement must have been validated first.
  mutating func stable(to position: EntryPosition) {
    let isWholeBatch = position.index == unstable.lastIndex
    if isWholeBatch && position.index > applying { lastWritten = WrittenBatch(unstable.entries) }
    unstable.stable(to: position)
  }

  /// Returns the index of the first of `entries` that is missing or conflicts, or nil if the log contains them all.
  ///
  /// - Throws: ``StorageError/failed(_:)``.
  func conflict(with entries: [Entry]) throws(StorageError) -> LogIndex? {
    // The entries usually start after the end of the log, so there is nothing to compare.
    if !entries.isEmpty && entries[0].index > lastIndex { return entries[0].index }
    for position in entries.indices {
      if try !matches(entries[position].position) { return entries[position].index }
    }
    return nil
  }

  /// Returns the largest index at or below `index` whose term is at most `term`, together with that term (0 if unknown). This is a best
  /// guess at where two logs match, and lets probing skip whole terms (Raft thesis, section 3.5).
  func conflictByTerm(at index: LogIndex, term: Term) -> EntryPosition {
    var index = index
    while index > 0 {
      guard let ownTerm = try? self.term(at: index) else { return EntryPosition(term: 0, index: index) }
      if ownTerm <= term { return EntryPosition(term: ownTerm, index: index) }
      index -= 1
    }
    return EntryPosition(term: 0, index: 0)
  }

  /// Advances the commit index. The caller must ensure that the log extends to `index`.
  mutating func commit(to index: LogIndex) {
    if index > committed { committed = index }
  }

  /// Advances the fast commit index, which never decreases while the node is running (rule R15).
  mutating func commitFast(to index: LogIndex) {
    if index > fast { fast = index }
  }

  /// Resets the log to start after `snapshot`.
  mutating func restore(_ snapshot: Snapshot) {
    committed = snapshot.index
    lastWritten = WrittenBatch()
    confChanges = ConfChangeIndexes(unknownThrough: 0)
    unstable.restore(snapshot)
  }

  /// Returns the latest snapshot, whether unstable or stored.
  func snapshot() throws(StorageError) -> Snapshot {
    if let snapshot = unstable.snapshot { return snapshot }
    return try storage.snapshot()
  }
}

extension RaftLog {
  /// Whether a snapshot is pending or being installed.
  @inline(__always)
  package var hasNextOrInProgressSnapshot: Bool { unstable.snapshot != nil }

  /// The last index of the entries and snapshots that the application has been given, whether or not it has finished with them.
  package var lastHandedOut: LogIndex { max(applying, unstable.snapshotInProgress ? unstable.snapshot?.index ?? 0 : 0) }

  /// The highest index that may be delivered to the application. The entry must be committed on either track and present in the log. It
  /// must also be durable unless `allowUnstable` is set, which means that the application persists entries before applying them.
  @inline(__always)
  private func appliableIndexMax(allowUnstable: Bool) -> LogIndex {
    let last = min(knownCommit, lastIndex)
    return allowUnstable ? last : min(last, unstable.offset - 1)
  }

  @inline(__always)
  func hasNextCommittedEntries(allowUnstable: Bool) -> Bool {
    if applying >= knownCommit { return false }
    if applyingPaused || hasNextOrInProgressSnapshot || readPause.isActive { return false }
    return applying < appliableIndexMax(allowUnstable: allowUnstable)
  }

  /// Returns the next entries to apply.
  ///
  /// - Throws: Any storage error.
  @inline(__always)
  func nextCommittedEntries(allowUnstable: Bool) throws(StorageError) -> [Entry] {
    guard hasNextCommittedEntries(allowUnstable: allowUnstable) else { return [] }
    let end = appliableIndexMax(allowUnstable: allowUnstable) + 1
    return try slice(from: applying + 1, to: end, sizeInBytesMax: applyingSizeMax - applyingSize)
  }

  /// Records that the entries up to `index` were delivered to the application.
  mutating func acceptApplying(to index: LogIndex, sizeInBytes: UInt64, allowUnstable: Bool) {
    applying = index
    applyingSize += sizeInBytes
    if index + 1 >= lastWritten.end { lastWritten = WrittenBatch() }
    // Pause delivery if the size limit is reached. Also pause if the limit cut this batch short, because then the next entry doesn't fit.
    applyingPaused = applyingSize >= applyingSizeMax || index < appliableIndexMax(allowUnstable: allowUnstable)
  }

  /// Records that the application has applied the entries up to `index`. The applied index never decreases. On the fast track it may exceed
  /// ``committed`` and, briefly, ``lastIndex`` (rule R15).
  mutating func applied(to index: LogIndex, sizeInBytes: UInt64) {
    applied = max(applied, index)
    applying = max(applying, index)
    confChanges.forget(through: index)
    applyingSize -= min(applyingSize, sizeInBytes)
    applyingPaused = applyingSize >= applyingSizeMax
  }
}

extension RaftLog: CustomStringConvertible {
  /// The log's indexes, in etcd/raft's format.
  package var description: String {
    "committed=\(committed), applied=\(applied), applying=\(applying), unstable.offset=\(unstable.offset), "
      + "unstable.offsetInProgress=\(unstable.offsetInProgress), len(unstable.Entries)=\(unstable.held.count)"
  }
}

extension RaftLog: StateEncodable {
  package func encode(into encoder: inout StateEncoder) {
    encoder.encode(storage)
    encoder.encode(unstable)
    encoder.encode(committed)
    encoder.encode(fast)
    encoder.encode(applying)
    encoder.encode(applied)
    encoder.encode(applyingSize)
    encoder.encode(applyingPaused)
    // Storage reads rarely fail, so encode the backoff state only if it differs from its initial value.
    if readPause != ReadPause() { encoder.encode(readPause) }
  }
}

extension RaftLog: StateArchivable {
  package mutating func serialize(with archive: inout some StateArchive) {
    archive.serialize(&unstable)
    archive.serialize(counter: &committed)
    archive.serialize(counter: &fast)
    archive.serialize(counter: &applying)
    archive.serialize(counter: &applied)
    archive.serialize(&readPause)
    archive.serialize(counter: &applyingSize)
    archive.serialize(&applyingPaused)
    if archive.isReading { confChanges = ConfChangeIndexes(unknownThrough: .max) }
    if archive.isReading && !applyingPaused && applyingSize > applyingSizeMax { archive.refuse("\(applyingSize) bytes are being applied") }
  }
}
