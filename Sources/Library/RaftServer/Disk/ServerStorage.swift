#if RealNodes
  import Raft
  import RaftStorage

  /// The storage of a ``ReplicatedNode``: a durable log that can also store snapshots.
  ///
  /// The node reads the log once at startup and then keeps a copy in memory. The node calls the storage from a single background thread.
  /// It stops if `lastIndex()` does not include the entries of a write that has succeeded.
  public protocol ServerStorage: DurableStorage {
    /// The size of the log in bytes. The node uses this size to decide when to take a snapshot.
    var byteCount: Int { get }

    /// Whether writes fail until the storage is reopened.
    var isBroken: Bool { get }

    /// The number of bytes truncated from an incomplete last record when the storage was opened. The node logs this number.
    var truncatedByteCount: Int { get }

    /// The bytes last passed to ``saveMetadata(_:mustSync:)``. Store them with the log so that neither is copied or lost without the other.
    var metadata: [UInt8] { get }

    /// Replaces ``metadata``, where the node keeps its identity and those of its peers.
    mutating func saveMetadata(_ bytes: [UInt8], mustSync: Bool) throws(StorageError)

    /// Saves a snapshot and compacts the log, retaining `leadingEntries` entries before the snapshot.
    mutating func keep(_ snapshot: Snapshot, leadingEntries: Int) throws(StorageError)

    /// Returns a closure that does the slow part of ``keep(_:leadingEntries:)``. The node runs the closure on another thread while writes
    /// continue, and then calls ``keep(_:leadingEntries:)`` with the same arguments.
    func prepareToKeep(_ snapshot: Snapshot, leadingEntries: Int) throws(StorageError) -> @Sendable () throws -> Void

    /// Called before the data of a large snapshot is written, so that the storage can start a new log file at the snapshot's index. Returns
    /// a closure that does the slow part of ``split(at:)``. The node runs the closure on another thread. The node may later abandon
    /// the snapshot.
    func prepareToSplit(at snapshot: Snapshot, trailingEntries: Int) throws(StorageError) -> @Sendable () throws -> Void

    /// Switches to the log file that ``prepareToSplit(at:trailingEntries:)`` started. The log's contents must not change.
    mutating func split(at index: LogIndex) throws(StorageError)

    /// A directory in which the node may store large snapshots as files. The `data` of such a snapshot is only a short reference to its
    /// file.
    var snapshotDirectory: String? { get }

    /// Throws if the storage's files were deleted, moved or replaced since it was opened; ``isBroken`` must then be true. The node calls
    /// this several times a second, and before it writes to ``snapshotDirectory``. A `WriteAheadLog` also looks for damage here.
    func checkLocation() throws(StorageError)

    /// Atomically removes the entries, the self-approved entries and the snapshot, and stores `hardState`. ``metadata`` stays. The node
    /// calls this after it has set aside a log that contradicts the leader's.
    mutating func clear(keeping hardState: HardState) throws(StorageError)

    /// Releases the storage.
    func close()
  }

  extension ServerStorage {
    /// The default implementation fails. A ``ReplicatedNode`` never calls this: it rejects no change, and stores a halt with a write.
    public mutating func store(_ note: StorageNote) throws(StorageError) { throw .unavailable }

    /// The default implementation does nothing, so ``keep(_:leadingEntries:)`` does all the work and blocks writes while it runs.
    public func prepareToKeep(_ snapshot: Snapshot, leadingEntries: Int) throws(StorageError) -> @Sendable () throws -> Void { {} }

    /// The default implementation does nothing.
    public func prepareToSplit(at snapshot: Snapshot, trailingEntries: Int) throws(StorageError) -> @Sendable () throws -> Void { {} }

    /// The default implementation does nothing.
    public mutating func split(at index: LogIndex) throws(StorageError) {}

    /// By default, there is no directory. Snapshots are then held in memory, and each must fit in one message.
    public var snapshotDirectory: String? { nil }

    /// The default implementation does nothing.
    public func checkLocation() throws(StorageError) {}

    /// By default, throws `StorageError.unavailable`. The node then stops with a ``DataLossError``.
    public mutating func clear(keeping hardState: HardState) throws(StorageError) { throw .unavailable }

    /// By default, reports that nothing was truncated.
    public var truncatedByteCount: Int { 0 }

    /// By default, no metadata is stored. A node then detects the loss of its data directory only from a leader's heartbeat, and the state
    /// machine version is never upgraded.
    public var metadata: [UInt8] { [] }

    /// The default implementation does nothing.
    public mutating func saveMetadata(_ bytes: [UInt8], mustSync: Bool) throws(StorageError) {}
  }

  extension WriteAheadLog: ServerStorage {}
#endif
