import Raft
import RaftTesting

/// A record-based storage with an optional, deliberate bug that the conformance suite should detect.
struct FlawedStorage: DurableStorage {
  enum Flaw: CaseIterable {
    /// Writes the entries and the hard state as separate records, so a crash can fall between them.
    case tearsWrites
    /// Ignores `mustSync`.
    case syncsLater
    /// Recovers a partially written record as if it were complete.
    case keepsTornTail
    /// Reports success when the disk is full.
    case hidesFailures
    /// Returns term 0 for a missing entry instead of throwing.
    case inventsTerms
    /// Ignores the size limit when returning entries.
    case ignoresLimit
  }

  let flaw: Flaw?
  private var memory = MemoryStorage()
  private var records: [StorageWrite] = []
  private var syncedCount = 0
  /// Simulates a full disk.
  var isFull = false

  init(flaw: Flaw?) { self.flaw = flaw }

  mutating func write(_ write: StorageWrite, mustSync: Bool) throws(StorageError) {
    if isFull {
      struct DiskFull: Error {}
      if flaw == .hidesFailures { return }
      throw .failed(DiskFull())
    }
    try memory.write(write)
    if flaw == .tearsWrites && !write.entries.isEmpty && write.hardState != nil {
      records.append(StorageWrite(entries: write.entries))
      if mustSync { syncedCount = records.count }
      records.append(StorageWrite(hardState: write.hardState, snapshot: write.snapshot, slotWrites: write.slotWrites))
    } else {
      records.append(write)
      if mustSync && flaw != .syncsLater { syncedCount = records.count }
    }
  }

  /// Returns the storage as recovered after a crash. A power failure loses every unsynced record.
  func reopened(after crash: StorageCrash) throws -> FlawedStorage {
    var found = FlawedStorage(flaw: flaw)
    for record in crash == .power ? records.prefix(syncedCount) : records[...] { try found.write(record, mustSync: true) }
    return found
  }

  /// Returns the storage as recovered after a crash during a write. A correct storage detects the partial record by its checksum.
  func reopened(killedWriting write: StorageWrite, permille: Int) throws -> FlawedStorage {
    var found = try reopened(after: .process)
    if flaw == .keepsTornTail {
      try found.write(StorageWrite(entries: Array(write.entries.prefix(write.entries.count * permille / 1000))), mustSync: true)
    }
    return found
  }

  func store(_ note: StorageNote) throws(StorageError) { throw .unavailable }
  func initialState() throws(StorageError) -> InitialState { memory.initialState() }

  func entries(from first: LogIndex, to end: LogIndex, sizeInBytesMax: UInt64) throws(StorageError) -> [Entry] {
    try memory.entries(from: first, to: end, sizeInBytesMax: flaw == .ignoresLimit ? .max : sizeInBytesMax)
  }

  func term(at index: LogIndex) throws(StorageError) -> Term {
    if flaw == .inventsTerms && index + 1 < firstIndex() { return 0 }
    return try memory.term(at: index)
  }

  func firstIndex() -> LogIndex { memory.firstIndex() }

  func lastIndex() -> LogIndex { memory.lastIndex() }

  func snapshot() throws(StorageError) -> Snapshot { memory.snapshot() }
}
