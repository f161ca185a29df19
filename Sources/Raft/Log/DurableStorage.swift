/// Storage that can atomically persist everything in a ``Ready``.
///
/// ```
///  crash before:  the old state    crash after:  the new state    never:  a partial write
/// ```
public protocol DurableStorage: Storage {
  /// Persists a write atomically. Its parts take effect in this order: the snapshot replaces the log, the hard state is updated, the
  /// entries replace the log from their first index onward, and the slot writes are applied.
  ///
  /// - Parameters:
  ///   - write: The complete write from a ``Ready``.
  ///   - mustSync: Whether the write must be synced to disk before returning. If false, a crash may lose it, but must then also lose all
  ///     later unsynced writes.
  /// - Throws: ``StorageError``, leaving storage unchanged. See <doc:StorageAndAtomicWrites> for how to handle it.
  mutating func write(_ write: StorageWrite, mustSync: Bool) throws(StorageError)
}

extension MemoryStorage: DurableStorage {
  /// Equivalent to ``write(_:)``, since in-memory storage needs no sync.
  public mutating func write(_ write: StorageWrite, mustSync: Bool) throws(StorageError) { try self.write(write) }
}
