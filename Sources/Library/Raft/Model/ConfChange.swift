/// A configuration change that affects a single member (etcd/raft's version 1 `ConfChange`).
public struct ConfChange: Hashable, Sendable {
  /// An application-defined identifier.
  public var id: UInt64
  /// The operation to perform.
  public var kind: ConfChangeKind
  /// The node that the change applies to.
  public var node: NodeID
  /// Opaque application data.
  public var context: [UInt8]

  /// Creates a change. Raft does not interpret `id` or `context`.
  public init(id: UInt64 = 0, kind: ConfChangeKind, node: NodeID, context: [UInt8] = []) {
    self.id = id
    self.kind = kind
    self.node = node
    self.context = context
  }
}
