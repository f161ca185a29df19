#if RealNodes
  import Raft

  /// A storage whose disk can stall or fail on purpose, for tests and demonstrations. What it has written stays readable.
  public struct FaultyStorage<Base: ServerStorage>: ServerStorage {
    private var base: Base
    private let faults: DiskFaults

    /// Puts faults in front of a storage.
    public init(_ base: Base, faults: DiskFaults) { (self.base, self.faults) = (base, faults) }

    /// Writes, unless the disk is stalled or has failed.
    public mutating func write(_ write: StorageWrite, mustSync: Bool) throws(StorageError) {
      try faults.requireWorking()
      try base.write(write, mustSync: mustSync)
    }

    /// Keeps a snapshot, unless the disk is stalled or has failed.
    public mutating func keep(_ snapshot: Snapshot, leadingEntries: Int) throws(StorageError) {
      try faults.requireWorking()
      try base.keep(snapshot, leadingEntries: leadingEntries)
    }

    /// Whether the disk has failed, on purpose or not.
    public var isBroken: Bool { faults.hasFailed || base.isBroken }

    /// How many bytes the storage behind the faults takes.
    public var byteCount: Int { base.byteCount }
    /// Closes that storage.
    public func close() { base.close() }
    /// What that storage holds at a start.
    public func initialState() throws(StorageError) -> InitialState { try base.initialState() }
    /// Entries of that storage.
    public func entries(from first: LogIndex, to end: LogIndex, sizeInBytesMax: UInt64) throws(StorageError) -> [Entry] {
      try base.entries(from: first, to: end, sizeInBytesMax: sizeInBytesMax)
    }
    /// The term of an entry there.
    public func term(at index: LogIndex) throws(StorageError) -> Term { try base.term(at: index) }
    /// Where its log begins.
    public func firstIndex() -> LogIndex { base.firstIndex() }
    /// Where its log ends.
    public func lastIndex() -> LogIndex { base.lastIndex() }
    /// Its latest snapshot.
    public func snapshot() throws(StorageError) -> Snapshot { try base.snapshot() }
  }
#endif
