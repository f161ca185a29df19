import Raft
import Simulation

/// One field in which two cluster states differ.
package struct StateDifference: Hashable, Sendable {
  /// The node whose state differs. Nil for cluster-wide fields, such as the network or the time.
  package var node: NodeID?
  /// The name of the field, such as `term`, `slot 5` or `message 14`.
  package var field: String
  /// The value in the first state.
  package var one: String
  /// The value in the second state.
  package var other: String

  /// Such as `S3 slot 5`.
  package var subject: String { (node.map { nodeName($0) + " " } ?? "") + field }
}
