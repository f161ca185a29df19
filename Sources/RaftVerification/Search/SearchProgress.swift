/// How far a search has come, whatever it searches.
public struct SearchProgress: Hashable, Sendable {
  /// How many steps were tried.
  public var transitions = 0
  /// How many different states were met.
  public var states = 0
  /// The most steps from the start to a state.
  public var depth = 0
  /// How many states wait to be looked into.
  public var frontier = 0
  /// How many states were not looked into because schedules may have no more steps.
  public var statesCut = 0
  /// Whether every state within the bounds was met; a bound on the steps is one of them. A depth-first search with such a bound does not know,
  /// once it has reached it.
  public var isExhausted = false

  public init() {}
}
