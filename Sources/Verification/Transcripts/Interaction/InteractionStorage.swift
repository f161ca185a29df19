import Raft

/// A node's disk together with a trivial application that appends every applied payload to its state.
package struct InteractionStorage: Storage, Hashable {
  /// The node's persisted Raft state.
  package var memory = MemoryStorage()
  /// The application's state after each applied entry, oldest first. Never empty.
  package var history: [Snapshot]

  package func initialState() throws(StorageError) -> InitialState { memory.initialState() }

  package func entries(from first: LogIndex, to end: LogIndex, sizeInBytesMax: UInt64) throws(StorageError) -> [Entry] {
    try memory.entries(from: first, to: end, sizeInBytesMax: sizeInBytesMax)
  }

  package func term(at index: LogIndex) throws(StorageError) -> Term { try memory.term(at: index) }

  package func firstIndex() -> LogIndex { memory.firstIndex() }

  package func lastIndex() -> LogIndex { memory.lastIndex() }

  /// Returns the application's current state. Snapshots are created on demand, regardless of log compaction.
  ///
  /// With the fast track enabled, returns the newest state at or below the classic commit index. The snapshot's term is then taken from the
  /// entry that is now in the log at the snapshot's index (rule R15).
  package func snapshot() throws(StorageError) -> Snapshot {
    guard memory.hardState.incarnation > 0, var newest = history.last(where: { $0.index <= memory.hardState.commit }) else {
      return history[history.count - 1]
    }
    newest.term = (try? memory.term(at: newest.index)) ?? newest.term
    return newest
  }

  package mutating func store(_ note: StorageNote) { memory.store(note) }

  /// Persists a write.
  ///
  /// - Throws: ``StorageError``. An out-of-date snapshot is an error here, because a node should never ask to store one.
  mutating func write(_ write: StorageWrite) throws(StorageError) {
    if let snapshot = write.snapshot, snapshot.index <= memory.snapshot().index { throw .snapshotOutOfDate }
    try memory.write(write)
  }

  /// Applies an entry. If the entry is a configuration change, `confState` is the resulting configuration.
  ///
  /// As in etcd/raft's tests, the application updates its configuration only when it applies a change, not when it receives a snapshot. So
  /// even after a node receives a newer configuration in a snapshot, the snapshots that the node sends contain its initial configuration.
  mutating func apply(_ entry: Entry, payload: [UInt8], confState: ConfState?) {
    let last = history[history.count - 1]
    history.append(
      Snapshot(data: last.data + payload, confState: confState ?? last.confState, index: entry.index, term: entry.term))
  }
}
