/// Takes note of a node's inputs, each right after the node has taken it, and before anything that came of it can leave the node.
///
/// Not for classes alone, although recorders are classes. So the compiler cannot take a node for a few words that it may load, and a method that
/// only reads gets the node where it stands. Otherwise its caller copies a thousand bytes first, and in debug builds every array in them.
package protocol InputRecorder: Sendable {
  /// Begins anew with the state of a node, whose storage was copied.
  func begin(with node: RawNode<MemoryStorage>)
  /// Takes note of an input, and perhaps of what the node has come to.
  ///
  /// - Returns: whether it wants to begin anew.
  func note(_ input: NodeInput, _ replica: inout Replica) -> Bool
  /// Takes note of the snapshot that the node has read from its storage.
  func note(read snapshot: Snapshot)
  /// Hears that it cannot begin, because storage cannot be read.
  func stop(_ error: StorageError)
}

extension RawNode {
  /// Lets a recorder take note of the node's inputs from now on; nil ends that.
  package mutating func record(to recorder: (any InputRecorder)?) {
    replica.recorder = recorder
    if recorder != nil { beginRecording() }
  }

  /// Tells the recorder, if there is one, what the node has just taken.
  @inline(__always)
  mutating func noteInput(_ input: @autoclosure () -> NodeInput) {
    if replica.isRecorded { noteRecorded(input()) }
  }

  @inline(never)
  private mutating func noteRecorded(_ input: NodeInput) {
    guard let recorder = replica.recorder else { return }
    if recorder.note(input, &replica) { beginRecording() }
  }

  private func beginRecording() {
    do throws(StorageError) {
      replica.recorder?.begin(with: try RawNode<MemoryStorage>(copying: self))
    } catch { replica.recorder?.stop(error) }
  }
}

extension Node {
  /// Lets a recorder take note of the node's inputs from now on; nil ends that.
  package func record(to recorder: (any InputRecorder)?) { raw.record(to: recorder) }
}

extension Replica {
  /// The latest snapshot. The application writes it whenever it likes, so a recorder hears which one it was.
  func latestSnapshot() throws(StorageError) -> Snapshot {
    let snapshot = try log.snapshot()
    if let recorder, log.unstable.snapshot == nil { recorder.note(read: snapshot) }
    return snapshot
  }
}
