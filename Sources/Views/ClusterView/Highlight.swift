import Raft

/// A node, log cell or message to highlight because a lesson or a trace refers to it.
package enum Highlight: Hashable, Sendable {
  case node(NodeID)
  case cell(NodeID, LogIndex)
  case message(Int)
}
