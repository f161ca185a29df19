import Raft

/// A record that follows the header.
package enum RecordedItem: Hashable, Sendable {
  /// An input to the node.
  case input(NodeInput)
  /// A summary of the node's state after the preceding input.
  case mark(StateSummary)

  /// The type tag of a state summary. It is written in the same field as an input's tag, so the two must not collide.
  static let markCode: UInt64 = 100
}
