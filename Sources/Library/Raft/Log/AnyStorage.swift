/// Type-erased storage, which lets the Raft state machine avoid a generic parameter. The state machine is therefore compiled only once, and
/// reads third-party storage as fast as it reads the library's own.
///
/// Copy-on-write provides value semantics: copies of a node share this object until one of them mutates its ``RawNode/storage``.
package class AnyStorage: @unchecked Sendable {
  /// See ``Storage/initialState()``.
  package func initialState() throws(StorageError) -> InitialState { preconditionFailure("a storage is a StorageBox") }
  /// See ``Storage/entries(from:to:sizeInBytesMax:)``.
  package func entries(from first: LogIndex, to end: LogIndex, sizeInBytesMax: UInt64) throws(StorageError) -> [Entry] {
    preconditionFailure("a storage is a StorageBox")
  }
  /// See ``Storage/term(at:)``.
  package func term(at index: LogIndex) throws(StorageError) -> Term { preconditionFailure("a storage is a StorageBox") }
  /// See ``Storage/firstIndex()``.
  package func firstIndex() -> LogIndex { preconditionFailure("a storage is a StorageBox") }
  /// See ``Storage/lastIndex()``.
  package func lastIndex() -> LogIndex { preconditionFailure("a storage is a StorageBox") }
  /// See ``Storage/snapshot()``.
  package func snapshot() throws(StorageError) -> Snapshot { preconditionFailure("a storage is a StorageBox") }

  /// Returns a new box containing a copy of the storage.
  func copy() -> AnyStorage { preconditionFailure("a storage is a StorageBox") }
  /// Encodes the underlying storage, if it is a ``MemoryStorage``.
  func encodeStored(into encoder: inout StateEncoder) { preconditionFailure("a storage is a StorageBox") }
}
