import Raft
import RaftSimulation

/// One field in which two cluster states differ.
public struct StateDifference: Hashable, Sendable {
  /// Nil for the network, the time and the like.
  public var node: NodeID?
  /// What differs: `term`, `slot 5`, `message 14`.
  public var field: String
  /// The value in the first state.
  public var one: String
  /// The value in the second state.
  public var other: String

  /// `S3 slot 5: (a2) vs. (b2)`.
  public var text: String { "\(node.map { nodeName($0) + " " } ?? "")\(field): \(one) vs. \(other)" }
}
