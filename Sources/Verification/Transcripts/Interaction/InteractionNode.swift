import Raft

/// A node in an ``InteractionEnvironment``.
package struct InteractionNode: Sendable {
  /// The Raft state machine and its storage.
  package var raft: RawNode<InteractionStorage>
  /// The configuration that the node was created with.
  package let config: Config
  /// The messages queued for the append thread, oldest first. Used with asynchronous storage writes.
  package var appendWork: [Message] = []
  /// The messages queued for the apply thread, oldest first. Used with asynchronous storage writes.
  package var applyWork: [Message] = []
  /// Whether the node has crashed and not yet restarted. Its in-memory state is meaningless while it is down.
  package var isDown = false
  /// Whether handling the last Ready failed, in which case no further Ready can be taken.
  var isReadyUnfinished = false
  /// The number of restarts.
  var startCount = 0

  package var id: NodeID { config.id }

  /// Persists a Ready's write. The hard state is written even if the rest is rejected, as in etcd/raft's tests.
  mutating func append(_ write: StorageWrite) throws(DirectiveFailure) {
    if write.isEmpty { return }
    if let state = write.hardState { raft.storage.memory.setHardState(state) }
    if write.snapshot != nil && !write.entries.isEmpty { throw .refused("can't apply snapshot and entries at the same time") }
    try reportingErrors { () throws(StorageError) in try raft.storage.write(write) }
  }

  /// Applies committed entries, including configuration changes.
  mutating func apply(_ entries: [Entry]) throws(DirectiveFailure) {
    for entry in entries {
      let change = try reportingRaftErrors { () throws(RaftError) in try entry.confChange() }
      let confState = try change.map { change throws(DirectiveFailure) in
        try reportingRaftErrors { () throws(RaftError) in try raft.applyConfChange(change) }
      }
      raft.storage.apply(entry, payload: change.map { $0.asV2.context } ?? entry.data, confState: confState)
    }
  }
}
