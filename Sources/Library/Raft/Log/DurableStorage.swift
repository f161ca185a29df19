/// Storage that can atomically persist everything in a ``Ready``.
///
/// ```
///  crash before:  the old state    crash after:  the new state    never:  a partial write
/// ```
public protocol DurableStorage: Storage {
  /// Persists a write atomically. The parts of the write take effect in this order: the snapshot replaces the log, the hard state is
  /// updated, the entries replace the log from their first index onward, and the self-approved entries are updated.
  ///
  /// - Parameters:
  ///   - write: The complete write from a ``Ready``.
  ///   - mustSync: Whether the write must be synced to disk before this method returns. If false, the write may be lost in a crash, but
  ///     only if all later unsynced writes are lost too.
  /// - Throws: ``StorageError``, leaving storage unchanged. See <doc:StorageAndAtomicWrites> for how to handle the error.
  mutating func write(_ write: StorageWrite, mustSync: Bool) throws(StorageError)
}

extension MemoryStorage: DurableStorage {
  /// Equivalent to ``write(_:)``, since in-memory storage needs no sync.
  public mutating func write(_ write: StorageWrite, mustSync: Bool) throws(StorageError) { try self.write(write) }
}
