/// A state that an action leads to.
struct Successor<Model: SearchModel> {
  var state: Model.State
  var action: Model.Action
  /// The position of the action among those of the state before it.
  var position: Int
  /// In which of its ways the action has ended, from 0.
  var ending: Int
  /// How many ways of all actions were tried so far, with this one.
  var triedCount: Int
}

extension SearchModel {
  /// Tries each action in each way that it may end, until one breaks something. Searches in memory and in files both step by this.
  ///
  /// - Parameter found: hears of each state within the boundary.
  /// - Returns: how many ways were tried, and the one that breaks something. ``violation`` says what.
  @inline(__always)
  mutating func tryAll(
    _ actions: [Action], from state: State, found: (Successor<Self>, inout Self) -> Void
  ) -> (triedCount: Int, breaking: Successor<Self>?) {
    var triedCount = 0
    for (position, first) in actions.enumerated() {
      var (ending, pending) = (0, Optional(first))
      while let action = pending {
        triedCount += 1
        if let next = next(after: action, from: state) {
          let successor = Successor<Self>(state: next, action: action, position: position, ending: ending, triedCount: triedCount)
          if violation != nil { return (triedCount, successor) }
          if isWithinBoundary(next) { found(successor, &self) }
        }
        (ending, pending) = (ending + 1, otherWay(of: first))
      }
    }
    return (triedCount, nil)
  }
}
