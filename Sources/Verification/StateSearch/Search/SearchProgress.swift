/// Progress statistics common to all searches.
public struct SearchProgress: Hashable, Sendable {
  /// The number of transitions tried.
  public var transitions = 0
  /// The number of distinct states visited.
  public var states = 0
  /// The greatest depth reached.
  public var depth = 0
  /// The number of states waiting to be expanded.
  public var frontier = 0
  /// The number of states left unexpanded because they are at the depth limit.
  public var statesCut = 0
  /// Whether every state within the bounds, including the depth limit, has been visited. A depth-first search cannot guarantee this once it
  /// has hit the depth limit.
  public var isExhausted = false

  public init() {}
}
