import Raft

/// Replays a recorded node's inputs.
package struct NodeReplay: Sendable {
  /// The replayed node, whose state matches the original's at this point in the recording.
  package private(set) var node: RawNode<MemoryStorage>
  /// The number of inputs processed since the recorder started.
  package private(set) var inputCount: UInt64

  /// Starts from the state in a recording's header.
  package init(_ header: RecordingHeader) {
    node = header.node
    inputCount = header.inputCount
  }

  /// Replays one input. Storage writes are applied immediately, which is safe because the node reads unacknowledged entries from memory
  /// anyway.
  ///
  /// - Returns: The node's `Ready`, if the input is a call to `ready()`.
  /// - Throws: ``RecordingError/damaged(_:)`` if the input is impossible in the current state.
  package mutating func take(_ input: NodeInput) throws(RecordingError) -> Ready? {
    let ready: Ready?
    do throws(BrokenInvariant) { ready = try node.follow(input) } catch { throw impossible(error.description) }
    // Discard the replayed node's `Decision` records. Nothing reads them, and they would accumulate while a live node is observed.
    _ = node.takeDecisions()
    if !input.isReading { inputCount += 1 }
    guard let ready else { return nil }
    do throws(StorageError) { try node.storage.write(ready.storageWrite) } catch {
      throw impossible("its storage rejects a write: \(error)")
    }
    return ready
  }

  /// Compares the replayed node with a recorded state summary.
  ///
  /// - Returns: A description of the first difference, or nil if they match.
  package mutating func difference(from mark: StateSummary) -> String? {
    let difference = StateSummary(of: &node.replica).difference(from: mark)
    return difference.map { "after input \(inputCount) \($0)" }
  }

  /// Compares the replayed node's state with the state saved in the header of the node's next recording.
  ///
  /// - Returns: A description of the first difference, or nil if the two states match.
  package mutating func difference(from header: RecordingHeader) -> String? {
    var noted = header.node
    if let difference = difference(from: StateSummary(of: &noted.replica)) { return difference }
    if isSame(as: noted) { return nil }
    return "after input \(inputCount) the state differs in a field outside the summary"
  }

  /// Returns whether `other` is in the same state as the replayed node. The log is the only part of storage that is compared, because a
  /// recording includes the other parts only when the node reads them.
  package func isSame(as other: RawNode<MemoryStorage>) -> Bool {
    var copy = node
    copy.storage = other.storage
    return copy.fingerprint() == other.fingerprint() && node.replica.log.allEntries == other.replica.log.allEntries
  }

  private func impossible(_ what: String) -> RecordingError { .damaged("after input \(inputCount) \(what)") }
}

extension NodeInput {
  /// Whether this input only records something that the node read from its storage.
  package var isReading: Bool {
    switch self {
    case .compacted, .snapshotRead: true
    default: false
    }
  }
}
