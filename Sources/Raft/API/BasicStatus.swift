/// The state of a node without its members' progress (etcd/raft's `BasicStatus`).
public struct BasicStatus: Hashable, Sendable {
  /// The node.
  public var id: NodeID
  /// What is durable, or about to be.
  public var hardState: HardState
  /// What is not. A node that has stopped itself leads nobody, and follows nobody.
  public var softState: SoftState
  /// The last index that the application has applied.
  public var applied: LogIndex
  /// Whom the leadership is being transferred to, if it is.
  public var leadTransferee: NodeID?
  /// Why the node has stopped itself, if it has.
  public var haltReason: String?
}
