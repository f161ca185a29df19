/// What a node wants done (etcd/raft's `Ready`). It is a promise: the application carries all of it out, in this order: make
/// ``storageWrite`` durable in one atomic write, send ``messages``, apply ``snapshot`` and ``committedEntries``, and call
/// ``RawNode/advance()``. With asynchronous storage writes it only sends the messages, those to the local threads included.
public struct Ready: Hashable, Sendable {
  /// The volatile state, if it changed.
  public var softState: SoftState?
  /// What to make durable, in one atomic write.
  public var storageWrite = StorageWrite()
  /// Reads that may be served.
  public var readStates: [ReadState] = []
  /// Entries to apply, in order.
  public var committedEntries: [Entry] = []
  /// Messages to send, after the rest is durable unless asynchronous storage writes are on.
  public var messages: [Message] = []
  /// Whether the write has to be on the platter, or may linger in a cache. A snapshot always has to: the node acknowledges it.
  public var mustSync: Bool { mustSyncBesideSnapshot || snapshot != nil }
  /// What etcd/raft says of the same. There the application is to sync snapshots by itself.
  package var mustSyncBesideSnapshot = false
  /// What became of this node's fast proposals since the last ready.
  public var fastOutcomes: [FastOutcome] = []

  /// A snapshot that a new member waits for, if the latest one is too old for it. Take one of the state as of now, with its membership, and
  /// write it to storage as soon as rule R12 allows. It is asked for once.
  public var snapshotRequest: SnapshotRequest?

  /// Nothing to do.
  public init() {}
}

/// The parts of the write.
extension Ready {
  /// The hard state to make durable, if it changed.
  @inlinable
  public var hardState: HardState? {
    get { storageWrite.hardState }
    set { storageWrite.hardState = newValue }
  }

  /// Log entries to make durable.
  @inlinable
  public var entries: [Entry] {
    get { storageWrite.entries }
    _modify { yield &storageWrite.entries }
  }

  /// Changes to the self-approved slots to make durable, in order, together with the entries.
  @inlinable
  public var slotWrites: [SlotWrite] {
    get { storageWrite.slotWrites }
    _modify { yield &storageWrite.slotWrites }
  }

  /// A snapshot to install. If its index is at or below what the application has applied, its state is left alone (rule R15).
  @inlinable
  public var snapshot: Snapshot? {
    get { storageWrite.snapshot }
    set { storageWrite.snapshot = newValue }
  }
}
