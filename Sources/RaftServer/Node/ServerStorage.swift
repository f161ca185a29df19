#if RealNodes
  import Raft
  import RaftStorage

  /// The storage of a ``ReplicatedNode``: a durable log that also takes snapshots.
  public protocol ServerStorage: DurableStorage {
    /// The size of the log, which triggers snapshots.
    var byteCount: Int { get }

    /// Whether writes fail until the storage is reopened.
    var isBroken: Bool { get }

    /// How many bytes of an incomplete last record were removed when the storage was opened. The node logs it.
    var truncatedByteCount: Int { get }

    /// The bytes last passed to ``saveMetadata(_:mustSync:)``. They must be stored, copied and lost together with the log.
    var metadata: [UInt8] { get }

    /// Replaces ``metadata``, where the node keeps its identity and those of its peers.
    mutating func saveMetadata(_ bytes: [UInt8], mustSync: Bool) throws(StorageError)

    /// Saves a snapshot and compacts the log, retaining `leadingEntries` entries before the snapshot.
    mutating func keep(_ snapshot: Snapshot, leadingEntries: Int) throws(StorageError)

    /// Releases the storage.
    func close()
  }

  extension ServerStorage {
    /// Nothing was truncated.
    public var truncatedByteCount: Int { 0 }

    /// No metadata. Only a leader's heartbeat then reveals a lost directory, and the state machine is never upgraded.
    public var metadata: [UInt8] { [] }

    /// Does nothing.
    public mutating func saveMetadata(_ bytes: [UInt8], mustSync: Bool) throws(StorageError) {}
  }

  extension WriteAheadLog: ServerStorage {}
#endif
