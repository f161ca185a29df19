/// Volatile state that an application may want to log or react to (etcd/raft's `SoftState`).
public struct SoftState: Hashable, Sendable {
  /// The leader of the current term, if known.
  public var leader: NodeID?
  /// The node's current role.
  public var role: Role

  /// Creates a soft state. The default is a follower with no known leader.
  public init(leader: NodeID? = nil, role: Role = .follower) {
    self.leader = leader
    self.role = role
  }
}

extension SoftState: StateEncodable {
  package func encode(into encoder: inout StateEncoder) {
    encoder.encode(leader ?? noNode)
    encoder.encode(role)
  }
}

extension SoftState: StateArchivable {
  package mutating func serialize(with archive: inout some StateArchive) {
    archive.serialize(&leader)
    archive.serialize(&role)
  }
}
