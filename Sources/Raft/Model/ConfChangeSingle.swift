/// A single operation within a configuration change (etcd/raft's `ConfChangeSingle`).
public struct ConfChangeSingle: Hashable, Sendable {
  /// The operation to perform.
  public var kind: ConfChangeKind
  /// The node that the operation applies to.
  public var node: NodeID

  /// Creates an operation. One with node ID 0 is ignored, which lets the application cancel it.
  public init(kind: ConfChangeKind, node: NodeID) {
    self.kind = kind
    self.node = node
  }
}
