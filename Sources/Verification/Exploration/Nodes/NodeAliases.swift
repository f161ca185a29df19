import Raft

/// Replaces node IDs with "self" or "other" when fingerprinting, so that symmetric states are merged. This loses no information: a search
/// over `MacroStep`s has only one candidate per term, so a term identifies its leader and the node that was voted for.
final class NodeAliases: StateAliases {
  let peer: NodeID
  private let own: NodeID
  private let incarnation: UInt64
  private let nodeCount: Int
  private let exchange: ValueSwap

  init(of replica: borrowing Replica, peer: NodeID, nodeCount: Int, exchange: ValueSwap) {
    self.peer = peer
    own = replica.id
    incarnation = replica.proposer.incarnation
    self.nodeCount = nodeCount
    self.exchange = exchange
  }

  func alias(of node: NodeID) -> UInt64 { node == noNode ? 0 : node == own ? 1 : 2 }

  /// Returns an incarnation number relative to the node's current incarnation: 1 for the current one, 2 for the one before the last
  /// restart, and so on. Zero means no incarnation and stays 0.
  func alias(ofIncarnation other: UInt64) -> UInt64 { other == 0 ? 0 : 1 &+ incarnation &- other }

  func alias(of content: ContentID) -> UInt64 { UInt64(Content.code(content, nodeCount: nodeCount, exchange: exchange)) }

  /// Returns the integer that represents the entry's value in a fingerprint, or 0 for the dummy entry at index 0. An extra bit is set if
  /// the entry has no payload (rule E2), to distinguish it from the same entry with its payload.
  func alias(ofValueIn entry: Entry) -> UInt64 {
    entry.index == 0 ? 0 : UInt64(Content.code(of: entry, nodeCount: nodeCount, exchange: exchange)) | (entry.data.isEmpty ? 1 << 32 : 0)
  }
}
