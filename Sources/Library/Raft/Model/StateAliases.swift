/// Maps identifiers to aliases for symmetry reduction, so that states that differ only in their identifiers encode identically.
@usableFromInline
package protocol StateAliases: AnyObject, Sendable {
  /// Returns the number to encode in place of a node's ID. Nodes that are treated as interchangeable get the same number.
  func alias(of node: NodeID) -> UInt64
  /// Returns the number to encode in place of an incarnation (a node's start count). `incarnation` belongs to the node being encoded, and
  /// may be its current incarnation or an earlier one.
  func alias(ofIncarnation incarnation: UInt64) -> UInt64
  func alias(of content: ContentID) -> UInt64
  /// Returns the number to encode in place of the entry's content ID and payload, so that symmetric states get the same fingerprint.
  func alias(ofValueIn entry: Entry) -> UInt64
  /// The one peer whose progress and votes are included when a leader or candidate is encoded. The other peers are treated as
  /// indistinguishable.
  var peer: NodeID { get }
}
