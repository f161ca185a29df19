import Raft
import RaftTesting
import Testing

@Suite("The conformance suite for storages") struct StorageConformanceTests {
  /// The example storage from the documentation.
  private enum DocumentedStorage: StorageUnderTest {
    static func create() -> RecordStorage { RecordStorage() }

    static func reopen(_ storage: RecordStorage, crash: StorageCrash) -> RecordStorage {
      RecordStorage(records: Array(storage.records.prefix(crash == .power ? storage.syncedCount : storage.records.count)))
    }

    static func breakDisk(of storage: inout RecordStorage, _ isBroken: Bool) -> Bool {
      struct DiskFull: Error {}
      storage.writeFailure = isBroken ? DiskFull() : nil
      return true
    }
  }

  /// The distinct kinds among the reported flaws.
  private func kinds(_ flaws: [StorageFlaw]) -> Set<StorageFlaw.Kind> { Set(flaws.map(\.kind)) }

  @Test("has nothing against a sound one") func sound() throws {
    #expect(try StorageConformance.flaws(of: SoundStorage.self).isEmpty)
    #expect(try StorageConformance.flaws(of: DocumentedStorage.self).isEmpty)
    #expect(try StorageConformance.flaws(of: MemoryStorageUnderTest.self).isEmpty)
  }

  @Test("refuses one that tears its writes, for that") func tearing() throws {
    #expect(kinds(try StorageConformance.flaws(of: TearingStorage.self)) == [.tornWrite])
  }

  @Test("refuses one that does not sync, for what it loses") func forgetting() throws {
    #expect(kinds(try StorageConformance.flaws(of: ForgettingStorage.self)) == [.lostWrite])
  }

  @Test("refuses one that takes a part of a write for the whole") func tails() throws {
    #expect(kinds(try StorageConformance.flaws(of: KeepingTailsStorage.self)) == [.tornWrite])
  }

  @Test("refuses one that says nothing of a full disk") func hiding() throws {
    #expect(kinds(try StorageConformance.flaws(of: HidingStorage.self)) == [.hiddenFailure])
  }

  @Test("refuses one that answers where it has to throw") func inventing() throws {
    #expect(kinds(try StorageConformance.flaws(of: InventingStorage.self)) == [.wrongError])
  }

  @Test("refuses one that gives more than was asked for, and says where to look") func overflowing() throws {
    let flaws = try StorageConformance.flaws(of: OverflowingStorage.self)
    #expect(kinds(flaws) == [.wrongRead] && flaws.allSatisfy { $0.description.contains("writes of seed") })
  }
}
