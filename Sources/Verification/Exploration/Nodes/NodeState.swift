import Raft

/// A node in a search: the Raft core, its disk, and its pending writes.
package struct NodeState: Sendable {
  /// The Raft core. Its storage models the disk.
  var raft: RawNode<MemoryStorage>
  /// The writes queued for the append thread, oldest first. Each write's responses are sent once it is durable.
  ///
  /// Empty writes are never queued. They complete immediately if the queue is empty, and are otherwise merged into the previous write. That
  /// is the earliest their responses can be sent, and sending them later is equivalent to a network delay.
  var waitingWrites: [Message] = []
  /// Whether each write waits for a `persist` step instead of being durable immediately.
  var isDiskSlow = false
  /// The pending messages to the apply thread, oldest first.
  var waitingApplies: [Message] = []
  /// Whether committed entries wait for an `apply` step instead of being applied immediately.
  var isApplicationSlow = false

  /// The highest index that may be compacted. With a slow disk, it is capped at the persisted commit index.
  var compactionIndexMax: LogIndex {
    isDiskSlow ? min(raft.compactionIndexMax, raft.storage.hardState.commit) : raft.compactionIndexMax
  }

  /// The persisted log.
  var diskLog: LogView {
    let storage = raft.storage
    let first = storage.firstIndex()
    let previous = EntryPosition(term: (try? storage.term(at: first - 1)) ?? 0, index: first - 1)
    return LogView(previous: previous, entries: LogView.normalized(diskEntries))
  }

  /// The persisted log entries.
  var diskEntries: [Entry] {
    let storage = raft.storage
    let first = storage.firstIndex()
    let last = storage.lastIndex()
    guard last >= first else { return [] }
    return (try? storage.entries(from: first, to: last + 1, sizeInBytesMax: .max)) ?? []
  }
}

extension NodeState: StateEncodable {
  package func encode(into encoder: inout StateEncoder) {
    encoder.encode(raft)
    encoder.encode(waitingWrites)
    encoder.encode(isDiskSlow)
    encoder.encode(waitingApplies)
    encoder.encode(isApplicationSlow)
  }
}
