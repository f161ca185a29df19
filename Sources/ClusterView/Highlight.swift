import Raft

/// Something in the pictures that a text points at.
public enum Highlight: Hashable, Sendable {
  case node(NodeID)
  case cell(NodeID, LogIndex)
  case message(Int)
}
