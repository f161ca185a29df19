/// Which of the ways from a state leads to another.
struct Successor {
  /// The position of the action among those that are listed.
  var position: Int
  /// The way in which the action ended; 0 is the first.
  var ending: Int
  /// How many ways were tried, this one included.
  var triedCount: Int
}

extension SearchModel {
  /// Tries each action in each way that it may end, until one breaks something. Searches in memory and in files both step by this.
  ///
  /// - Parameter found: hears of each state within the boundary.
  /// - Returns: how many ways were tried, and the one that breaks something. ``violation`` says what.
  @inline(__always)
  mutating func tryAll(
    _ actions: [Action], from state: State, found: (State, Action, Successor, inout Self) -> Void
  ) -> (triedCount: Int, breaking: (successor: Successor, step: Step)?) {
    var triedCount = 0
    for position in actions.indices {
      var (ending, pending) = (0, Optional(actions[position]))
      while let action = pending {
        triedCount += 1
        if let next = next(after: action, from: state) {
          let successor = Successor(position: position, ending: ending, triedCount: triedCount)
          if violation != nil { return (triedCount, (successor, step(to: next, by: action))) }
          if isWithinBoundary(next) { found(next, action, successor, &self) }
        }
        (ending, pending) = (ending + 1, otherWay(of: actions[position]))
      }
    }
    return (triedCount, nil)
  }
}
