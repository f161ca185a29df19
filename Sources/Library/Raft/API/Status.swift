/// The status of a node (etcd/raft's `Status`).
public struct Status: Hashable, Sendable {
  /// The status without per-peer progress.
  public var basic: BasicStatus
  /// The current membership configuration.
  public var config: TrackerConfig
  /// The replication progress of each member. Empty unless the node is the leader.
  public var progress: ProgressMap
}
