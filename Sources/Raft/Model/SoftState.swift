/// The volatile state that an application may want to log or act upon (etcd/raft's `SoftState`).
public struct SoftState: Hashable, Sendable {
  /// The leader of the current term as far as the node knows.
  public var leader: NodeID?
  /// The node's own role.
  public var role: Role

  /// A node begins as a follower that knows of no leader.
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
  package mutating func pass(through archive: inout some StateArchive) {
    archive.pass(&leader)
    archive.pass(&role)
  }
}
