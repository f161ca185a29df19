import Raft

/// In-memory storage that never loses data. Use it to test a state machine in isolation.
public enum MemoryStorageUnderTest: StorageUnderTest {
  /// Creates empty storage.
  public static func create() -> MemoryStorage { MemoryStorage() }

  /// Returns the storage unchanged.
  public static func reopen(_ storage: MemoryStorage, crash: StorageCrash) -> MemoryStorage { storage }
}
