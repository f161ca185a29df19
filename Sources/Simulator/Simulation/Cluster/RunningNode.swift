import Raft

/// The `RawNode` of a running node. The `RawNode` is boxed so that unwrapping an optional `RunningNode` doesn't copy it. The accessors are
/// inlined, also to avoid copies.
@usableFromInline
package struct RunningNode: Sendable {
  @usableFromInline var box: Boxed<RawNode<MemoryStorage>>

  init(raw: RawNode<MemoryStorage>) { box = Boxed(wrappedValue: raw) }

  /// The wrapped node. The accessors are `_read` and `_modify` because a property wrapper's getter would copy the node.
  @inlinable package var raw: RawNode<MemoryStorage> {
    _read { yield box.wrappedValue }
    _modify { yield &box.wrappedValue }
  }

  @inlinable package var replica: Replica {
    _read { yield raw.replica }
  }

  /// The node's disk.
  package var storage: MemoryStorage {
    _read { yield raw.replica.log.storage.memory }
    _modify { yield &raw.storage }
  }

  package var role: Role { raw.replica.state.role }
  package var leader: NodeID { raw.replica.leader }
  package var term: Term { raw.replica.term }
  /// The highest index known to be committed on either track. It is computed here because calling `log.knownCommit` would copy the log.
  package var knownCommit: LogIndex { max(raw.replica.log.committed, raw.replica.log.fast) }
  package var basicStatus: BasicStatus { raw.basicStatus }
  package var fastStatus: FastStatus { raw.fastStatus }
}

extension RunningNode: StateEncodable {
  package func encode(into encoder: inout StateEncoder) { raw.encode(into: &encoder) }
}
