import Raft

/// An element on the screen that a text refers to.
public enum Highlight: Hashable, Sendable {
  case node(NodeID)
  case cell(NodeID, LogIndex)
  case message(Int)
}
