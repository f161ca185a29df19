import Raft

/// The protocol of a node that is up. To look into an optional is to copy it, so it is one pointer wide.
package struct RunningNode: Sendable {
  private var box: Boxed<RawNode<MemoryStorage>>

  init(raw: RawNode<MemoryStorage>) { box = Boxed(wrappedValue: raw) }

  /// The node itself. The getter of a property wrapper would copy it.
  package var raw: RawNode<MemoryStorage> {
    _read { yield box.wrappedValue }
    _modify { yield &box.wrappedValue }
  }

  package var replica: Replica {
    _read { yield raw.replica }
  }

  /// The disk.
  package var storage: MemoryStorage {
    _read { yield raw.replica.log.storage.memory }
    _modify { yield &raw.storage }
  }

  package var role: Role { raw.replica.state.role }
  package var term: Term { raw.replica.term }
  package var basicStatus: BasicStatus { raw.basicStatus }
  package var fastStatus: FastStatus { raw.fastStatus }
}

extension RunningNode: StateEncodable {
  package func encode(into encoder: inout StateEncoder) { raw.encode(into: &encoder) }
}
