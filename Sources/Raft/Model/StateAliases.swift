/// Maps identifiers to aliases for symmetry reduction, so that states that differ only in their identifiers encode identically.
@usableFromInline
package protocol StateAliases: AnyObject, Sendable {
  /// Returns the alias of a node. Several nodes may have the same alias.
  func alias(of node: NodeID) -> UInt64
  /// Returns the alias for one of the encoded node's incarnation numbers (start counts).
  func alias(ofIncarnation incarnation: UInt64) -> UInt64
  func alias(of content: ContentID) -> UInt64
  /// Returns the alias of an entry's content ID and payload.
  func alias(ofValueIn entry: Entry) -> UInt64
  /// The one peer whose progress and votes are included when a leader or candidate is encoded. The other peers are treated as
  /// indistinguishable.
  var peer: NodeID { get }
}
