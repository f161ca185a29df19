import Raft

/// Tells the conformance tests how to create a storage and reopen it after a simulated crash.
///
/// ```swift
/// struct MyStorageUnderTest: StorageUnderTest {
///   static func create() throws -> MyStorage { try MyStorage(emptyDirectory: …) }
///   static func reopen(_ storage: MyStorage, crash: StorageCrash) throws -> MyStorage { … }
/// }
/// let flaws = try StorageConformance.flaws(of: MyStorageUnderTest.self)
/// ```
public protocol StorageUnderTest {
  /// The storage type being tested.
  associatedtype Store: DurableStorage

  /// Creates new, empty storage.
  static func create() throws -> Store

  /// Simulates a crash and returns the reopened storage. The original instance is not used again.
  static func reopen(_ storage: Store, crash: StorageCrash) throws -> Store

  /// Simulates a process crash during `write` and returns the reopened storage. Only the beginning of the write should reach the disk.
  /// `permille` gives the size of that part, in thousandths of the whole write.
  ///
  /// - Returns: Nil if this simulation is not supported, which is the default.
  static func reopen(_ storage: Store, killedWriting write: StorageWrite, permille: Int) throws -> Store?

  /// Makes all writes fail as if the disk were full, or restores normal operation.
  ///
  /// - Returns: False if this simulation is not supported, which is the default.
  static func breakDisk(of storage: inout Store, _ isBroken: Bool) -> Bool
}

extension StorageUnderTest {
  /// Returns nil, which skips the tests of interrupted writes.
  public static func reopen(_ storage: Store, killedWriting write: StorageWrite, permille: Int) throws -> Store? { nil }

  /// Returns false, which skips the tests of failed writes.
  public static func breakDisk(of storage: inout Store, _ isBroken: Bool) -> Bool { false }
}

/// The kind of crash to simulate.
public enum StorageCrash: Hashable, Sendable, CaseIterable {
  /// The process is killed. Everything already handed to the operating system survives.
  case process
  /// The power fails. Only synced writes are guaranteed to survive. Unsynced writes may survive too, but only as a prefix of the write
  /// order.
  case power

  /// A phrase that describes the crash in failure messages.
  public var words: String {
    switch self {
    case .process: "after the process was killed"
    case .power: "after the power failed"
    }
  }
}

/// In-memory storage that never loses data. Use it to test a state machine in isolation.
public enum MemoryStorageUnderTest: StorageUnderTest {
  /// Creates empty storage.
  public static func create() -> MemoryStorage { MemoryStorage() }

  /// Returns the storage unchanged.
  public static func reopen(_ storage: MemoryStorage, crash: StorageCrash) -> MemoryStorage { storage }
}
