import Raft

/// A storage that the core benchmark can write to.
protocol MeasuredStorage: Storage {
  /// Creates a storage whose log starts after `snapshot`.
  init(snapshot: Snapshot, hardState: HardState)

  mutating func write(_ write: StorageWrite) throws(StorageError)
}

extension MemoryStorage: MeasuredStorage {}
