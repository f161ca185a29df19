/// The status of a node, without per-peer progress (etcd/raft's `BasicStatus`).
public struct BasicStatus: Hashable, Sendable {
  /// The node's ID.
  public var id: NodeID
  /// The persistent state, including changes that have not been written yet.
  public var hardState: HardState
  /// The volatile state. A halted node reports itself as a follower with no leader.
  public var softState: SoftState
  /// The last index that the application has applied.
  public var applied: LogIndex
  /// The target of the leadership transfer in progress, if any.
  public var leadTransferee: NodeID?
  /// The reason the node halted, or nil if it is running.
  public var haltReason: String?
  /// The index of a membership change that the application has moved past, but has neither applied nor rejected. Until it does, ``applied``
  /// stays below this index, and the node does not campaign.
  public var unansweredConfChange: LogIndex?
}
