/// The states that a search has met and not looked into, in the order in which it will.
struct Frontier<State: Sendable>: Sendable {
  /// A state that waits.
  struct Item: Sendable {
    var state: State
    var number: StateNumber
    var depth: Int
    /// The core in whose numbers the state is.
    var owner: Int
  }

  private let order: SearchOrder
  /// Nearest first these are of one depth, and `later` is one step further. Newest first they are all.
  private var items: [Item] = []
  private var later: [Item] = []
  /// The first of the items that was not looked into.
  private var position = 0

  init(_ order: SearchOrder) {
    self.order = order
  }

  /// How many states wait.
  var count: Int { items.count - position + later.count }

  subscript(position: Int) -> Item {
    _read { yield items[position] }
  }

  mutating func append(_ item: consuming Item) {
    if order == .depthFirst { items.append(item) } else { later.append(item) }
  }

  /// The positions of the states that come next, at most so many. What is found in one of them may come before the next only newest first,
  /// where it is one at a time.
  mutating func next(countMax: Int) -> Range<Int> {
    if order == .depthFirst { return max(items.count - 1, 0)..<items.count }
    if position == items.count {
      swap(&items, &later)
      later.removeAll(keepingCapacity: true)
      position = 0
    }
    return position..<min(items.count, position + countMax)
  }

  /// Takes out the state that comes next.
  mutating func removeNext() -> Item {
    if order == .depthFirst { return items.removeLast() }
    position += 1
    return items[position - 1]
  }
}
