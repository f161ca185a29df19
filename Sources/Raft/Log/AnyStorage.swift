/// Type-erased storage. With it, the Raft state machine needs no generic parameter, so it is compiled only once and reads third-party
/// storage as fast as the library's own storage.
///
/// It has value semantics through copy-on-write: copies of a node share the object until one mutates it (``RawNode/storage``).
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
  /// Encodes the underlying storage, if it is `StateEncodable`.
  func encodeStored(into encoder: inout StateEncoder) { preconditionFailure("a storage is a StorageBox") }
}
