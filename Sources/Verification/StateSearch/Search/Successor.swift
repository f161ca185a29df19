/// Identifies one outgoing transition of a state.
@usableFromInline
package struct Successor {
  /// The action's position in the list of enabled actions.
  @usableFromInline package var position: Int
  /// Which variant of the action was taken, counting from 0. An action that breaks a tie has one variant for each way of breaking it.
  @usableFromInline package var ending: Int
  /// The number of transitions tried so far, including this one.
  @usableFromInline package var triedCount: Int

  @inlinable
  init(position: Int, ending: Int, triedCount: Int) {
    self.position = position
    self.ending = ending
    self.triedCount = triedCount
  }
}

extension SearchModel {
  /// Tries every variant of every action, stopping at the first violation. Both in-memory and sharded searches use this.
  ///
  /// - Parameter found: Called for each successor within the search's bounds.
  /// - Returns: The number of transitions tried and, if a ``violation`` was found, the transition that caused it.
  @inlinable @inline(__always)
  package mutating func tryAll(
    _ actions: [Action], from state: State, found: (State, Action, Successor, inout Self) -> Void
  ) -> (triedCount: Int, breaking: (successor: Successor, step: Step)?) {
    var triedCount = 0
    for position in actions.indices {
      var ending = 0
      var pending: Action? = actions[position]
      while let action = pending {
        triedCount += 1
        if let next = next(after: action, from: state) {
          let successor = Successor(position: position, ending: ending, triedCount: triedCount)
          if violation != nil { return (triedCount, (successor, step(to: next, by: action))) }
          if isWithinBoundary(next) { found(next, action, successor, &self) }
        }
        ending += 1
        pending = nextVariant(of: actions[position])
      }
    }
    return (triedCount, nil)
  }
}
