import Raft

/// The protocol of a node that is up. To look into an optional is to copy it, so it is one pointer wide. Its accessors are
/// inlined, or whoever looks at one field would copy all of them.
@usableFromInline
package struct RunningNode: Sendable {
  @usableFromInline var box: Boxed<RawNode<MemoryStorage>>

  init(raw: RawNode<MemoryStorage>) { box = Boxed(wrappedValue: raw) }

  /// The node itself. The getter of a property wrapper would copy it.
  @inlinable package var raw: RawNode<MemoryStorage> {
    _read { yield box.wrappedValue }
    _modify { yield &box.wrappedValue }
  }

  @inlinable package var replica: Replica {
    _read { yield raw.replica }
  }

  /// The disk.
  package var storage: MemoryStorage {
    _read { yield raw.replica.log.storage.memory }
    _modify { yield &raw.storage }
  }

  package var role: Role { raw.replica.state.role }
  package var term: Term { raw.replica.term }
  /// As the log's own; to ask the log would copy it.
  package var frontier: LogIndex { max(raw.replica.log.committed, raw.replica.log.fast) }
  package var basicStatus: BasicStatus { raw.basicStatus }
  package var fastStatus: FastStatus { raw.fastStatus }
}

extension RunningNode: StateEncodable {
  package func encode(into encoder: inout StateEncoder) { raw.encode(into: &encoder) }
}
