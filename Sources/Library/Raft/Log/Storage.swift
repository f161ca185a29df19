/// Read access to a node's persistent log (etcd/raft's `Storage`). The application performs the writes, as directed by each ``Ready``.
///
/// Any error other than those documented for a method aborts the node's current step.
public protocol Storage: Sendable {
  /// Returns the state that the node loads at startup.
  func initialState() throws(StorageError) -> InitialState
  /// Returns the entries in `first..<end`, limited to `sizeInBytesMax` bytes (``Entry/sizeInBytes``) but always at least one.
  ///
  /// - Throws: ``StorageError/compacted`` or ``StorageError/unavailable``.
  func entries(from first: LogIndex, to end: LogIndex, sizeInBytesMax: UInt64) throws(StorageError) -> [Entry]
  /// Returns the term of the entry at `index`, which may be the index just before ``firstIndex()``.
  ///
  /// - Throws: ``StorageError/compacted`` or ``StorageError/unavailable``.
  func term(at index: LogIndex) throws(StorageError) -> Term
  /// Returns the index of the first entry that has not been compacted.
  func firstIndex() -> LogIndex
  /// Returns the index of the last entry.
  func lastIndex() -> LogIndex
  /// Returns the latest snapshot.
  ///
  /// - Throws: ``StorageError/snapshotTemporarilyUnavailable``.
  func snapshot() throws(StorageError) -> Snapshot
  /// Which membership ``initialState()`` returns.
  var membershipSource: MembershipSource { get }
  /// Stores a note durably before it returns. It is the only write that the node makes itself.
  mutating func store(_ note: StorageNote) throws(StorageError)
}

extension Storage {
  /// By default, the node infers the source by comparing the membership with the latest snapshot's.
  public var membershipSource: MembershipSource { .unspecified }
}
