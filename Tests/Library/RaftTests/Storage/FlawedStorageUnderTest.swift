import Raft
import RaftTesting

/// Adapts a `FlawedStorage`, with or without a flaw, to the conformance suites.
protocol FlawedStorageUnderTest: StorageUnderTest where Store == FlawedStorage {
  static var flaw: FlawedStorage.Flaw? { get }
}

extension FlawedStorageUnderTest {
  static func create() -> FlawedStorage { FlawedStorage(flaw: flaw) }

  static func reopen(_ storage: FlawedStorage, crash: StorageCrash) throws -> FlawedStorage { try storage.reopened(after: crash) }

  static func reopen(_ storage: FlawedStorage, killedWriting write: StorageWrite, permille: Int) throws -> FlawedStorage? {
    try storage.reopened(killedWriting: write, permille: permille)
  }

  static func breakDisk(of storage: inout FlawedStorage, _ isBroken: Bool) -> Bool {
    storage.isFull = isBroken
    return true
  }
}

enum SoundStorage: FlawedStorageUnderTest { static let flaw: FlawedStorage.Flaw? = nil }
enum TearingStorage: FlawedStorageUnderTest { static let flaw: FlawedStorage.Flaw? = .tearsWrites }
enum ForgettingStorage: FlawedStorageUnderTest { static let flaw: FlawedStorage.Flaw? = .syncsLater }
enum KeepingTailsStorage: FlawedStorageUnderTest { static let flaw: FlawedStorage.Flaw? = .keepsTornTail }
enum HidingStorage: FlawedStorageUnderTest { static let flaw: FlawedStorage.Flaw? = .hidesFailures }
enum InventingStorage: FlawedStorageUnderTest { static let flaw: FlawedStorage.Flaw? = .inventsTerms }
enum OverflowingStorage: FlawedStorageUnderTest { static let flaw: FlawedStorage.Flaw? = .ignoresLimit }
