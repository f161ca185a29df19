import Raft

/// The Raft state machine of a running node. It is boxed because unwrapping an optional copies the value. The accessors are inlined so that
/// reading one field does not copy the whole node.
@usableFromInline
package struct RunningNode: Sendable {
  @usableFromInline var box: Boxed<RawNode<MemoryStorage>>

  init(raw: RawNode<MemoryStorage>) { box = Boxed(wrappedValue: raw) }

  /// Uses `_read` and `_modify` because a property wrapper's getter would copy the node.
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
  package var term: Term { raw.replica.term }
  /// Equivalent to `log.frontier`, which would copy the log.
  package var frontier: LogIndex { max(raw.replica.log.committed, raw.replica.log.fast) }
  package var basicStatus: BasicStatus { raw.basicStatus }
  package var fastStatus: FastStatus { raw.fastStatus }
}

extension RunningNode: StateEncodable {
  package func encode(into encoder: inout StateEncoder) { raw.encode(into: &encoder) }
}
