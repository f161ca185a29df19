/// A single operation within a configuration change (etcd/raft's `ConfChangeSingle`).
public struct ConfChangeSingle: Hashable, Sendable {
  /// The operation to perform.
  public var kind: ConfChangeKind
  /// The node that the operation applies to.
  public var node: NodeID

  /// Creates an operation. An operation with node ID 0 is ignored, so the application can cancel one by setting its ID to 0.
  public init(kind: ConfChangeKind, node: NodeID) {
    self.kind = kind
    self.node = node
  }
}
