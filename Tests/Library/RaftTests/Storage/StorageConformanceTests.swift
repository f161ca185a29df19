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
  private func kinds(_ flaws: [ConformanceFailure]) -> Set<ConformanceFailure.Kind> { Set(flaws.map(\.kind)) }

  @Test("It accepts correct storages") func sound() throws {
    #expect(try StorageConformance.flaws(of: SoundStorage.self).isEmpty)
    #expect(try StorageConformance.flaws(of: DocumentedStorage.self).isEmpty)
    #expect(try StorageConformance.flaws(of: MemoryStorageUnderTest.self).isEmpty)
  }

  @Test("It detects writes that are not atomic") func tearing() throws {
    #expect(kinds(try StorageConformance.flaws(of: TearingStorage.self)) == [.tornWrite])
  }

  @Test("It detects writes that are not synced") func forgetting() throws {
    #expect(kinds(try StorageConformance.flaws(of: ForgettingStorage.self)) == [.lostWrite])
  }

  @Test("It detects a partial write that is recovered as complete") func tails() throws {
    #expect(kinds(try StorageConformance.flaws(of: KeepingTailsStorage.self)) == [.tornWrite])
  }

  @Test("It detects a write that hides a full disk") func hiding() throws {
    #expect(kinds(try StorageConformance.flaws(of: HidingStorage.self)) == [.hiddenFailure])
  }

  @Test("It detects a read that returns a value instead of throwing") func inventing() throws {
    #expect(kinds(try StorageConformance.flaws(of: InventingStorage.self)) == [.wrongError])
  }

  @Test("It detects a read that exceeds the size limit, and names the seed") func overflowing() throws {
    let flaws = try StorageConformance.flaws(of: OverflowingStorage.self)
    #expect(kinds(flaws) == [.wrongRead] && flaws.allSatisfy { $0.description.contains("writes with seed") })
  }
}
