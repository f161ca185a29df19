import Raft

/// A record that follows the header.
package enum RecordedItem: Hashable, Sendable {
  /// An input to the node.
  case input(NodeInput)
  /// A summary of the node's state after the preceding input.
  case mark(StateSummary)

  /// The type tag of a mark. Marks and inputs share the same tag field.
  static let markCode: UInt64 = 100
}
