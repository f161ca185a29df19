import Raft

/// A storage that the core's benchmark can write to.
protocol MeasuredStorage: Storage {
  /// A disk that begins behind a snapshot.
  init(snapshot: Snapshot, hardState: HardState)

  /// Makes a write durable.
  mutating func write(_ write: StorageWrite) throws(StorageError)
}

extension MemoryStorage: MeasuredStorage {}
