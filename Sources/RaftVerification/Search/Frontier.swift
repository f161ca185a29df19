/// The queue of states that have been discovered but not yet expanded.
struct Frontier<State: Sendable>: Sendable {
  struct Item: Sendable {
    var state: State
    var number: StateNumber
    var depth: Int
    /// The CPU core that found the state. The interned IDs in the state are only valid in that core's copy of the model.
    var owner: Int
  }

  private let order: SearchOrder
  /// The queued states. In a breadth-first search, `items` holds the current depth and `later` the next. Depth-first uses only `items`.
  private var items: [Item] = []
  private var later: [Item] = []
  /// The position of the first unexpanded item.
  private var position = 0

  init(_ order: SearchOrder) {
    self.order = order
  }

  var count: Int { items.count - position + later.count }

  subscript(position: Int) -> Item {
    _read { yield items[position] }
  }

  mutating func append(_ item: consuming Item) {
    if order == .depthFirst { items.append(item) } else { later.append(item) }
  }

  /// Returns the positions of up to `countMax` states to expand next. A depth-first search gets one at a time, because that state's
  /// successors must be expanded before any other queued state.
  mutating func next(countMax: Int) -> Range<Int> {
    if order == .depthFirst { return max(items.count - 1, 0)..<items.count }
    if position == items.count {
      swap(&items, &later)
      later.removeAll(keepingCapacity: true)
      position = 0
    }
    return position..<min(items.count, position + countMax)
  }

  mutating func removeNext() -> Item {
    if order == .depthFirst { return items.removeLast() }
    position += 1
    return items[position - 1]
  }
}
