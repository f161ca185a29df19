/// A batch of work for the application (etcd/raft's `Ready`): persist ``storageWrite``, send ``messages``, apply ``snapshot`` and
/// ``committedEntries``, and call ``RawNode/advance()``. <doc:DrivingANode> says which of these may overlap. With asynchronous storage
/// writes, the application only sends the messages, including those addressed to the local storage threads.
public struct Ready: Hashable, Sendable {
  /// The volatile state, if it changed.
  public var softState: SoftState?
  /// The state to persist in one atomic write.
  public var storageWrite = StorageWrite()
  /// Read requests that can be served once their index has been applied.
  public var readStates: [ReadState] = []
  /// Entries to apply, in order.
  public var committedEntries: [Entry] = []
  /// Messages to send. With synchronous writes, only a leader may send them before ``storageWrite`` is durable.
  public var messages: [Message] = []
  /// Whether the write must be synced to disk. A write that contains a snapshot must always be synced, because the node acknowledges the
  /// snapshot to the leader.
  public var mustSync: Bool { mustSyncBesideSnapshot || snapshot != nil }
  /// The value of etcd/raft's `MustSync`. It ignores snapshots, because etcd/raft applications sync those separately.
  package var mustSyncBesideSnapshot = false
  /// The outcomes of this node's fast proposals since the last `Ready`.
  public var fastOutcomes: [FastOutcome] = []
  /// This node's fast proposals that lost their indexes since the last `Ready`, and continue as classic proposals.
  public var fastHandovers: [FastHandover] = []
  /// Where the leader has appended the proposals that this node forwarded.
  package var placements: [Placement] = []

  /// Set when a new member needs a snapshot, but the latest snapshot was taken before the member joined. The application should take a
  /// snapshot of its current state, including the membership. It should write that snapshot to storage as soon as the classic commit index
  /// has reached the snapshot's index (rule R12). The request is not repeated.
  public var snapshotRequest: SnapshotRequest?

  /// Creates an empty `Ready`.
  public init() {}
}

/// Accessors for the fields of ``storageWrite``.
extension Ready {
  /// The hard state to persist, if it changed.
  @inlinable
  public var hardState: HardState? {
    get { storageWrite.hardState }
    set { storageWrite.hardState = newValue }
  }

  /// Log entries to persist.
  @inlinable
  public var entries: [Entry] {
    get { storageWrite.entries }
    _modify { yield &storageWrite.entries }
  }

  /// Changes to the self-approved entries, to be persisted in order and atomically with the log entries.
  @inlinable
  public var slotWrites: [SlotWrite] {
    get { storageWrite.slotWrites }
    _modify { yield &storageWrite.slotWrites }
  }

  /// A snapshot to install. If its index is at or below the applied index, don't restore the state machine from it (rule R15).
  @inlinable
  public var snapshot: Snapshot? {
    get { storageWrite.snapshot }
    set { storageWrite.snapshot = newValue }
  }
}
