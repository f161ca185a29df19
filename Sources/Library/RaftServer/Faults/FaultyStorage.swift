#if RealNodes
  import Raft

  /// A storage with injectable disk faults, for tests and demonstrations. Reads always succeed.
  public struct FaultyStorage<Base: ServerStorage>: ServerStorage {
    private var base: Base
    private let faults: DiskFaults

    /// Wraps a storage.
    public init(_ base: Base, faults: DiskFaults) { (self.base, self.faults) = (base, faults) }

    /// Writes, unless the disk is stalled or has failed.
    public mutating func write(_ write: StorageWrite, mustSync: Bool) throws(StorageError) {
      try faults.requireWorking()
      try base.write(write, mustSync: mustSync)
    }

    /// Stores a note, unless the disk is stalled or has failed.
    public mutating func store(_ note: StorageNote) throws(StorageError) {
      try faults.requireWorking()
      try base.store(note)
    }

    /// Saves a snapshot, unless the disk is stalled or has failed.
    public mutating func keep(_ snapshot: Snapshot, leadingEntries: Int) throws(StorageError) {
      try faults.requireWorking()
      try base.keep(snapshot, leadingEntries: leadingEntries)
    }

    /// Prepares a snapshot, unless the disk is stalled or has failed.
    public func prepareToKeep(_ snapshot: Snapshot, leadingEntries: Int) throws(StorageError) -> @Sendable () throws -> Void {
      try faults.requireWorking()
      return try base.prepareToKeep(snapshot, leadingEntries: leadingEntries)
    }

    /// Prepares to split the log, unless the disk is stalled or has failed.
    public func prepareToSplit(at snapshot: Snapshot, trailingEntries: Int) throws(StorageError) -> @Sendable () throws -> Void {
      try faults.requireWorking()
      return try base.prepareToSplit(at: snapshot, trailingEntries: trailingEntries)
    }

    /// Splits the log, unless the disk is stalled or has failed.
    public mutating func split(at index: LogIndex) throws(StorageError) {
      try faults.requireWorking()
      try base.split(at: index)
    }

    /// Clears the log, unless the disk is stalled or has failed.
    public mutating func clear(keeping hardState: HardState) throws(StorageError) {
      try faults.requireWorking()
      try base.clear(keeping: hardState)
    }

    /// The snapshot directory of the wrapped storage.
    public var snapshotDirectory: String? { base.snapshotDirectory }

    /// Saves metadata, unless the disk is stalled or has failed.
    public mutating func saveMetadata(_ bytes: [UInt8], mustSync: Bool) throws(StorageError) {
      try faults.requireWorking()
      try base.saveMetadata(bytes, mustSync: mustSync)
    }

    /// The metadata of the wrapped storage.
    public var metadata: [UInt8] { base.metadata }
    /// How many bytes the wrapped storage truncated when it was opened.
    public var truncatedByteCount: Int { base.truncatedByteCount }

    /// Whether the disk has failed, on purpose or not.
    public var isBroken: Bool { faults.hasFailed || base.isBroken }

    /// The size of the wrapped storage.
    public var byteCount: Int { base.byteCount }
    /// Checks the wrapped storage.
    public func checkLocation() throws(StorageError) { try base.checkLocation() }
    /// Closes the wrapped storage.
    public func close() { base.close() }
    /// The initial state of the wrapped storage.
    public func initialState() throws(StorageError) -> InitialState { try base.initialState() }
    /// The entries from `first` up to, not including, `end`.
    public func entries(from first: LogIndex, to end: LogIndex, sizeInBytesMax: UInt64) throws(StorageError) -> [Entry] {
      try base.entries(from: first, to: end, sizeInBytesMax: sizeInBytesMax)
    }
    /// The term of the entry at an index.
    public func term(at index: LogIndex) throws(StorageError) -> Term { try base.term(at: index) }
    /// The index of the first entry.
    public func firstIndex() -> LogIndex { base.firstIndex() }
    /// The index of the last entry.
    public func lastIndex() -> LogIndex { base.lastIndex() }
    /// The latest snapshot.
    public func snapshot() throws(StorageError) -> Snapshot { try base.snapshot() }
  }
#endif
