/// Records a node's inputs. Each input is recorded right after it is processed and before any of its effects leave the node.
///
/// Recorders are classes, but the protocol is deliberately not class-bound. Storing an existential that is not class-bound makes the node
/// an address-only type, so the compiler passes the node by reference to non-mutating methods. Otherwise each call would copy about a
/// kilobyte and, in debug builds, retain every array in the node.
package protocol InputRecorder: Storable {
  /// Starts a new recording from a copy of the node and its storage.
  func begin(with node: RawNode<MemoryStorage>)
  /// Records an input, and optionally the resulting state.
  ///
  /// - Returns: Whether the recorder wants to start a new recording.
  func note(_ input: NodeInput, _ replica: inout Replica) -> Bool
  /// Records a snapshot that the node read from storage.
  func note(read snapshot: Snapshot)
  /// Reports that recording cannot start because storage is unreadable.
  func stop(_ error: StorageError)
}

extension Replica {
  /// Returns the latest snapshot. The application can replace it at any time, so the result is recorded for replay.
  func latestSnapshot() throws(StorageError) -> Snapshot {
    let snapshot = try log.snapshot()
    if let recorder, log.unstable.snapshot == nil { recorder.note(read: snapshot) }
    return snapshot
  }
}
