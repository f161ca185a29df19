/// Wraps a concrete storage type as ``AnyStorage``.
///
/// Every read passes the storage `inout`. Otherwise the compiler, which cannot specialize this code, would copy the whole storage on each
/// call. Reads never actually write, so copies of a node can read concurrently.
final class StorageBox<Store: Storage>: AnyStorage, @unchecked Sendable {
  /// The wrapped storage. It is only mutated while the box is uniquely referenced, or if it is a reference type with its own
  /// synchronization.
  @exclusivity(unchecked) var stored: Store

  init(_ stored: Store) { self.stored = stored }

  override func initialState() throws(StorageError) -> InitialState { try Self.initialState(&stored) }

  override func entries(from first: LogIndex, to end: LogIndex, sizeInBytesMax: UInt64) throws(StorageError) -> [Entry] {
    try Self.entries(&stored, from: first, to: end, sizeInBytesMax)
  }

  override func term(at index: LogIndex) throws(StorageError) -> Term { try Self.term(&stored, at: index) }

  override func firstIndex() -> LogIndex { Self.firstIndex(&stored) }

  override func lastIndex() -> LogIndex { Self.lastIndex(&stored) }

  override func snapshot() throws(StorageError) -> Snapshot { try Self.snapshot(&stored) }

  override func copy() -> AnyStorage { StorageBox(stored) }

  override func encodeStored(into encoder: inout StateEncoder) {
    if Store.self == MemoryStorage.self { memory.encode(into: &encoder) }
  }

  /// Whether this is a ``MemoryStorage`` that no node has run on. What it holds then comes from a log of the application's, without notes.
  var isRebuilt: Bool { Store.self == MemoryStorage.self && !memory.hasServedNode }

  func noteStart() {
    if Store.self == MemoryStorage.self { unsafeDowncast(self, to: StorageBox<MemoryStorage>.self).stored.hasServedNode = true }
  }
}

extension StorageBox {
  @inline(__always)
  private static func initialState(_ stored: inout Store) throws(StorageError) -> InitialState { try stored.initialState() }

  @inline(__always)
  private static func entries(
    _ stored: inout Store, from first: LogIndex, to end: LogIndex, _ sizeInBytesMax: UInt64
  ) throws(StorageError) -> [Entry] {
    try stored.entries(from: first, to: end, sizeInBytesMax: sizeInBytesMax)
  }

  @inline(__always)
  private static func term(_ stored: inout Store, at index: LogIndex) throws(StorageError) -> Term { try stored.term(at: index) }

  @inline(__always)
  private static func firstIndex(_ stored: inout Store) -> LogIndex { stored.firstIndex() }

  @inline(__always)
  private static func lastIndex(_ stored: inout Store) -> LogIndex { stored.lastIndex() }

  @inline(__always)
  private static func snapshot(_ stored: inout Store) throws(StorageError) -> Snapshot { try stored.snapshot() }
}

extension AnyStorage: StateEncodable {
  package func encode(into encoder: inout StateEncoder) { encodeStored(into: &encoder) }
}

extension AnyStorage {
  /// The underlying ``MemoryStorage`` of a simulated node. Other modules should use this property instead of `RawNode.storage`, which
  /// copies the whole node when it is read from outside this module.
  ///
  /// - Precondition: The storage is a ``MemoryStorage``.
  package var memory: MemoryStorage { unsafeDowncast(self, to: StorageBox<MemoryStorage>.self).stored }
}
