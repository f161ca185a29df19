/// Progress statistics common to all searches.
@usableFromInline
package struct SearchProgress: Hashable, Sendable {
  /// The number of transitions tried.
  @usableFromInline package var transitions = 0
  /// The number of distinct states visited.
  @usableFromInline package var states = 0
  /// The greatest depth reached.
  @usableFromInline package var depth = 0
  /// The number of states waiting to be expanded.
  @usableFromInline package var frontier = 0
  /// The number of states left unexpanded because they are at the depth limit.
  @usableFromInline package var statesCut = 0
  /// Whether every state within the bounds, including the depth limit, has been visited. A depth-first search cannot guarantee this once it
  /// has hit the depth limit.
  @usableFromInline package var isExhausted = false

  package init() {}
}
