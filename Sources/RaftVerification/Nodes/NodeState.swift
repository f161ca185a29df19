import Raft

/// A node in a search: the core with its disk inside, and what waits for the disk.
package struct NodeState: Sendable {
  /// The core; its storage is the disk.
  var raft: RawNode<MemoryStorage>
  /// Writes that wait for the disk, oldest first: messages to the append thread. What each lets the node promise leaves once it is durable.
  ///
  /// None of them is empty: one that has nothing to write is done at once where nothing waits, and with the one before it elsewhere. Its
  /// answers may leave then, and to leave later is to be late on the way.
  var waitingWrites: [Message] = []
  /// Whether writes wait for a step of the search. Otherwise they are durable at once.
  var isDiskSlow = false
  /// Committed entries that wait for the application, oldest first: messages to the apply thread.
  var waitingApplies: [Message] = []
  /// Whether they wait for a step of the search. Otherwise they are applied at once.
  var isApplicationSlow = false

  /// Up to where its log may be dropped; what a slow disk does not know to be committed stays.
  var compactionIndexMax: LogIndex {
    isDiskSlow ? min(raft.compactionIndexMax, raft.storage.hardState.commit) : raft.compactionIndexMax
  }

  /// The log on the disk.
  var diskLog: KnownLog {
    let storage = raft.storage
    let first = storage.firstIndex()
    let previous = EntryPosition(term: (try? storage.term(at: first - 1)) ?? 0, index: first - 1)
    return KnownLog(previous: previous, entries: KnownLog.alike(diskEntries))
  }

  /// The entries of the log on the disk.
  var diskEntries: [Entry] {
    let storage = raft.storage
    let (first, last) = (storage.firstIndex(), storage.lastIndex())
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
