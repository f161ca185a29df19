#if RealNodes
  import Raft
  import Synchronization

  /// A node's storage, with the thread that performs its writes. The node itself reads from a copy in memory.
  final class Disk<Store: ServerStorage>: Sendable {
    /// The state of the storage after its last operation.
    struct Summary {
      var lastIndex: LogIndex
      var byteCount: Int
      var isBroken: Bool

      fileprivate init(_ storage: Store) { (lastIndex, byteCount, isBroken) = (storage.lastIndex(), storage.byteCount, storage.isBroken) }
    }

    private let worker = Worker("disk")
    private let storage: Mutex<Store>
    private let latest: Mutex<Summary>

    init(_ storage: Store) {
      latest = Mutex(Summary(storage))
      self.storage = Mutex(storage)
    }

    var summary: Summary { latest.withLock { $0 } }

    func run<Value: Sendable>(
      isolation: isolated (any Actor)? = #isolation, _ body: @escaping @Sendable (inout Store) throws -> Value
    ) async throws -> Value {
      try await worker.run { try self.access(body) }
    }

    /// Runs `body` on the disk thread and blocks the caller. Use it only on a node that is about to stop.
    func runAndWait(_ body: @Sendable (inout Store) throws -> Void) { worker.wait { try? access(body) } }

    private func access<Value: Sendable>(_ body: @Sendable (inout Store) throws -> Value) throws -> Value {
      try storage.withLock { storage in
        defer {
          let summary = Summary(storage)
          latest.withLock { $0 = summary }
        }
        return try body(&storage)
      }
    }
  }

  extension MemoryStorage {
    /// Copies `storage`. If `storage` keeps its entries in memory, the copy shares their payloads.
    init(mirroring storage: some Storage) throws(StorageError) {
      let initial: InitialState = try storage.initialState()
      let (base, last): (LogIndex, LogIndex) = (storage.firstIndex() - 1, storage.lastIndex())
      self.init(snapshot: Snapshot(index: base, term: try storage.term(at: base)), hardState: initial.hardState)
      let entries: [Entry] = last > base ? try storage.entries(from: base + 1, to: last + 1, sizeInBytesMax: .max) : []
      try write(StorageWrite(entries: entries, slotWrites: initial.slots.map { .insert($0) }))
      replaceSnapshot(by: try storage.snapshot())
      if initial.confState != snapshot().confState { appliedConfState = initial.confState }
    }
  }
#endif
