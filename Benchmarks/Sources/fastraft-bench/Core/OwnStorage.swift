import Raft

/// A storage written as a library user would write it, using only the public API. The entries after the latest snapshot are in an array,
/// and the self-approved entries are in a dictionary keyed by index.
struct OwnStorage: MeasuredStorage {
  private var state: HardState
  private var latest: Snapshot
  private var log: [Entry] = []
  private var slots: [LogIndex: Entry] = [:]

  init(snapshot: Snapshot, hardState: HardState) {
    latest = snapshot
    state = hardState
  }

  /// The benchmark loses no disk and rejects no change.
  func store(_ note: StorageNote) throws(StorageError) { throw .unavailable }

  mutating func write(_ write: StorageWrite) throws(StorageError) {
    if let snapshot = write.snapshot {
      latest = snapshot
      log = []
    }
    if let hardState = write.hardState { state = hardState }
    if let first = write.entries.first {
      // New entries overwrite the log from their first index onward.
      log.removeSubrange(Int(first.index - firstIndex())...)
      log += write.entries
    }
    for change in write.slotWrites {
      switch change {
      case .insert(let entry): slots[entry.index] = entry
      case .remove(let index): slots[index] = nil
      }
    }
  }

  func initialState() throws(StorageError) -> InitialState {
    InitialState(hardState: state, confState: latest.confState, slots: slots.values.sorted { $0.index < $1.index })
  }

  func firstIndex() -> LogIndex { latest.index + 1 }

  func lastIndex() -> LogIndex { latest.index + LogIndex(log.count) }

  func snapshot() throws(StorageError) -> Snapshot { latest }

  func term(at index: LogIndex) throws(StorageError) -> Term {
    if index == latest.index { return latest.term }
    if index < latest.index { throw .compacted }
    if index > lastIndex() { throw .unavailable }
    return log[Int(index - firstIndex())].term
  }

  func entries(from first: LogIndex, to end: LogIndex, sizeInBytesMax: UInt64) throws(StorageError) -> [Entry] {
    if first < firstIndex() { throw .compacted }
    if end > lastIndex() + 1 { throw .unavailable }
    let wanted = log[Int(first - firstIndex())..<Int(end - firstIndex())]
    var size: UInt64 = 0
    let count = wanted.prefix { entry in
      size += entry.sizeInBytes
      return size <= sizeInBytesMax
    }.count
    return Array(wanted.prefix(max(count, 1)))
  }
}
