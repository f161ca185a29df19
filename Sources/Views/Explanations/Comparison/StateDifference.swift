import Raft
import RaftSimulation

/// One field in which two cluster states differ.
public struct StateDifference: Hashable, Sendable {
  /// The node whose state differs. Nil for cluster-wide fields, such as the network or the time.
  public var node: NodeID?
  /// The name of the field, such as `term`, `slot 5` or `message 14`.
  public var field: String
  /// The value in the first state.
  public var one: String
  /// The value in the second state.
  public var other: String

  /// Such as `S3 slot 5`.
  public var subject: String { (node.map { nodeName($0) + " " } ?? "") + field }
}
