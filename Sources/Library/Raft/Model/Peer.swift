/// An initial member of a cluster (etcd/raft's `Peer`).
public struct Peer: Hashable, Sendable {
  /// The member's ID.
  public var id: NodeID
  /// Opaque application data, stored in the configuration change that adds the member.
  public var context: [UInt8]

  /// Creates a peer with an optional application-defined context.
  public init(id: NodeID, context: [UInt8] = []) {
    self.id = id
    self.context = context
  }
}
