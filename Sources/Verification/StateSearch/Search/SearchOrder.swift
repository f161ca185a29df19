/// The order in which a search expands states.
@usableFromInline
package enum SearchOrder: Hashable, Sendable {
  /// Shallowest states first. The first counterexample found is a shortest one.
  case breadthFirst
  /// Newest states first, which reaches deep states early. Uses only one CPU core.
  case depthFirst
}
