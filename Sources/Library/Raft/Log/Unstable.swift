/// The log entries, and possibly a preceding snapshot, that have not been written to storage yet (etcd/raft's `log_unstable.go`).
///
/// ```
///              offset          offsetInProgress
/// storage ──────┤├── being written ──┤├── not yet in a Ready ──▶
/// ```
package struct Unstable: Hashable, Sendable {
  /// A snapshot to install before the entries.
  package var snapshot: Snapshot?
  /// Whether the snapshot is being written.
  package var snapshotInProgress = false
  /// The unstable entries, starting at index ``offset``.
  private(set) var held = FrontTrimmedArray<Entry>()
  /// The index of the first entry.
  package var offset: LogIndex
  /// The index of the first entry that is not being written.
  package var offsetInProgress: LogIndex
  /// The cached term of the last stable entry (at ``offset`` - 1), if known. It is cached because handling most messages requires this
  /// term.
  package private(set) var termBefore: Term?

  package init(offset: LogIndex, termBefore: Term? = nil) {
    self.offset = offset
    self.termBefore = termBefore
    self.offsetInProgress = offset
  }

  /// The entries as an array, which can take linear time.
  package var entries: [Entry] {
    get { held.elements }
    set { held = FrontTrimmedArray(newValue) }
  }

  /// The first index of the log if there is an unstable snapshot, otherwise nil.
  @inline(__always)
  var firstIndex: LogIndex? {
    guard let index = snapshot?.index else { return nil }
    return index + 1
  }

  /// The last index of the log: the index of the last unstable entry if there is one, otherwise the index of the pending snapshot,
  /// otherwise the index of the last stable entry.
  ///
  /// ``offset`` can be ahead of the pending snapshot. This happens if storage rejected a write containing both the snapshot and entries,
  /// and a later acknowledgement marked those entries stable. In that case the snapshot's index takes precedence, as in etcd/raft.
  @inline(__always)
  var lastIndex: LogIndex {
    if let index = snapshot?.index, held.isEmpty { return index }
    return offset + LogIndex(held.count) - 1
  }

  /// The term of the entry at `index`, if it is known without reading storage.
  @inline(__always)
  func term(at index: LogIndex) -> Term? {
    if index < offset {
      if let snapshot { return snapshot.index == index ? snapshot.term : nil }
      return index == offset - 1 ? termBefore : nil
    }
    let position = Int(index - offset)
    return position < held.count ? held[position].term : nil
  }

  /// The entries that are not being written yet.
  var nextEntries: [Entry] { held.part(Int(offsetInProgress - offset)..<held.count) }

  /// Whether there are entries that are not being written yet.
  var hasNextEntries: Bool { Int(offsetInProgress - offset) < held.count }

  /// The snapshot, unless it is being written.
  var nextSnapshot: Snapshot? { snapshotInProgress ? nil : snapshot }

  /// Marks all entries and the snapshot as being written.
  mutating func acceptInProgress() {
    if !held.isEmpty { offsetInProgress = offset + LogIndex(held.count) }
    if snapshot != nil { snapshotInProgress = true }
  }

  /// Returns why a storage acknowledgement must be ignored, or nil if it applies. Ignoring the acknowledgement of an overwritten entry is
  /// safe, because the write that replaced the entry will be acknowledged too.
  func problem(toStable position: EntryPosition) -> String? {
    let index = position.index
    if index < offset && snapshot?.index == index { return "entry at index \(index) matched unstable snapshot; ignoring" }
    guard index >= offset, let term = term(at: index) else { return "entry at index \(index) missing from unstable log; ignoring" }
    if term != position.term {
      return "entry at (index,term)=(\(index),\(position.term)) mismatched with entry at (\(index),\(term)) in unstable log; ignoring"
    }
    return nil
  }

  /// Drops the entries up to `position`, which are now stable. The acknowledgement must have been validated first.
  mutating func stable(to position: EntryPosition) {
    let count = Int(position.index + 1 - offset)
    if count < held.count {
      held.removeFirst(count)
    } else {
      // Release the buffer, so that the next append can adopt the incoming array without copying it.
      held = FrontTrimmedArray()
    }
    offset = position.index + 1
    termBefore = position.term
    offsetInProgress = max(offsetInProgress, offset)
  }

  /// Drops the snapshot, which is now stable.
  mutating func stable(snapshotAt index: LogIndex) {
    guard let snapshot, snapshot.index == index else { return }
    self.snapshot = nil
    snapshotInProgress = false
  }

  /// Resets the unstable log to start after `snapshot`.
  mutating func restore(_ snapshot: Snapshot) {
    offset = snapshot.index + 1
    offsetInProgress = offset
    termBefore = snapshot.term
    held = FrontTrimmedArray()
    self.snapshot = snapshot
    snapshotInProgress = false
  }

  /// Appends entries, truncating from their first index onward.
  mutating func truncateAndAppend(_ new: some Collection<Entry>) {
    if new.isEmpty { return }
    let first = new[new.startIndex].index
    if first == offset + LogIndex(held.count) {
      if held.isEmpty {
        // If `new` is already an array, this adopts its buffer without copying.
        held = FrontTrimmedArray(Array(new))
      } else if new.count == 1 {
        held.append(new[new.startIndex])
      } else {
        held.append(contentsOf: Array(new))
      }
    } else if first <= offset {
      if first < offset { termBefore = nil }
      held = FrontTrimmedArray(Array(new))
      offset = first
      offsetInProgress = first
    } else {
      held = FrontTrimmedArray(held.part(0..<Int(first - offset)) + new)
      offsetInProgress = min(offsetInProgress, first)
    }
  }

  /// Returns the entries in `first..<end`, all of which must be unstable.
  @inline(__always)
  func slice(from first: LogIndex, to end: LogIndex) -> [Entry] {
    held.part(Int(first - offset)..<Int(end - offset))
  }
}

extension Unstable: StateEncodable {
  package func encode(into encoder: inout StateEncoder) {
    encoder.encode(snapshot)
    encoder.encode(snapshotInProgress)
    encoder.encode(entries)
    encoder.encode(offset)
    encoder.encode(offsetInProgress)
  }
}

extension Unstable: StateArchivable {
  package mutating func serialize(with archive: inout some StateArchive) {
    archive.serialize(&snapshot, blank: Snapshot()) { $0.serialize(&$1) }
    archive.serialize(&snapshotInProgress)
    archive.serialize(&entries)
    archive.serialize(counter: &offset, from: 1)
    archive.serialize(counter: &offsetInProgress, from: 1)
    archive.serialize(&termBefore, blank: 0) { $0.serialize(&$1) }
  }
}
