import Raft

/// An example of a custom storage: a write-ahead log with one record per write. Reads are served from the state built by replaying the
/// records.
///
/// This example keeps the records in memory. On disk, write each with its length and a checksum so that a torn record can be detected and
/// dropped, and sync the file when `mustSync` is set.
struct RecordStorage: DurableStorage {
  /// The contents of the log file.
  private(set) var records: [StorageWrite]
  /// The rejected membership changes, which have records of their own on disk.
  private(set) var rejections: [RejectedChange]
  /// The number of records that would survive a crash.
  private(set) var syncedCount: Int
  /// If set, writes fail with this error.
  var writeFailure: (any Error)?

  private var state = HardState()
  private var latest = Snapshot()
  private var slots: [LogIndex: Entry] = [:]
  /// The entries after the latest snapshot.
  private var log: [Entry] = []

  /// Replays the records of a log file. A new node has none.
  init(records: [StorageWrite] = [], rejections: [RejectedChange] = []) {
    self.records = records
    self.rejections = rejections
    syncedCount = records.count
    for record in records { take(record) }
  }

  mutating func write(_ write: StorageWrite, mustSync: Bool) throws(StorageError) {
    if let writeFailure { throw .failed(writeFailure) }
    records.append(write)
    if mustSync { syncedCount = records.count }
    take(write)
  }

  mutating func store(_ note: StorageNote) throws(StorageError) {
    switch note {
    case .lostState(let state): try write(StorageWrite(hardState: state), mustSync: true)
    case .rejectedChange(let change): rejections.append(change)
    }
  }

  /// Saves a snapshot of the application's state, keeping the entries after it.
  mutating func keep(_ snapshot: Snapshot) { write(StorageWrite(snapshot: snapshot, entries: log.filter { $0.index > snapshot.index })) }

  private mutating func write(_ write: StorageWrite) {
    records.append(write)
    syncedCount = records.count
    take(write)
  }

  private mutating func take(_ write: StorageWrite) {
    if let snapshot = write.snapshot {
      latest = snapshot
      log = []
    }
    if let hardState = write.hardState { state = hardState }
    if let first = write.entries.first {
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
    var initial = InitialState(hardState: state, confState: latest.confState, slots: slots.values.sorted { $0.index < $1.index })
    initial.rejectedChanges = rejections.filter { $0.index > latest.index }
    return initial
  }

  var membershipSource: MembershipSource { .snapshot }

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
    var found: [Entry] = []
    var size: UInt64 = 0
    for entry in log[Int(first - firstIndex())..<Int(end - firstIndex())] {
      size += entry.sizeInBytes
      if size > sizeInBytesMax && !found.isEmpty { break }
      found.append(entry)
    }
    return found
  }
}
