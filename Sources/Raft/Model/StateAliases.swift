/// What stands for names in an encoding, so that states which differ only in their names are alike.
@usableFromInline
package protocol StateAliases: AnyObject, Sendable {
  /// What stands for a node. Several nodes may share one alias.
  func alias(of node: NodeID) -> UInt64
  /// What stands for a life of the node whose state is encoded.
  func alias(ofIncarnation incarnation: UInt64) -> UInt64
  /// What stands for the name of a value.
  func alias(of content: ContentID) -> UInt64
  /// What stands for the name and the bytes of an entry's value.
  func alias(ofValueIn entry: Entry) -> UInt64
  /// Only what a leader or a candidate knows of this node is encoded: the others have no names to tell them apart by.
  var peer: NodeID { get }
}
