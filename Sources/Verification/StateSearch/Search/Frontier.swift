/// The queue of states that have been discovered but not yet expanded.
@usableFromInline
struct Frontier<State: Sendable>: Sendable {
  @usableFromInline
  struct Item: Sendable {
    @usableFromInline var state: State
    @usableFromInline var number: StateNumber
    @usableFromInline var depth: Int
    /// The CPU core that found the state. The interned IDs in the state are only valid in that core's copy of the model.
    @usableFromInline var owner: Int

    @inlinable
    init(state: State, number: StateNumber, depth: Int, owner: Int) {
      self.state = state
      self.number = number
      self.depth = depth
      self.owner = owner
    }
  }

  @usableFromInline let order: SearchOrder
  /// The queued states. In a breadth-first search, `items` holds the current depth and `later` the next. Depth-first uses only `items`.
  @usableFromInline var items: [Item] = []
  @usableFromInline var later: [Item] = []
  /// The position of the first unexpanded item.
  @usableFromInline var position = 0

  @inlinable
  init(_ order: SearchOrder) {
    self.order = order
  }

  @inlinable
  var count: Int { items.count - position + later.count }

  @inlinable
  subscript(position: Int) -> Item {
    _read { yield items[position] }
  }

  @inlinable
  mutating func append(_ item: consuming Item) {
    if order == .depthFirst { items.append(item) } else { later.append(item) }
  }

  /// Returns the positions of up to `countMax` states to expand next. A depth-first search gets one at a time, because that state's
  /// successors must be expanded before any other queued state.
  @inlinable
  mutating func next(countMax: Int) -> Range<Int> {
    if order == .depthFirst { return max(items.count - 1, 0)..<items.count }
    if position == items.count {
      swap(&items, &later)
      later.removeAll(keepingCapacity: true)
      position = 0
    }
    return position..<min(items.count, position + countMax)
  }

  @inlinable
  mutating func removeNext() -> Item {
    if order == .depthFirst { return items.removeLast() }
    position += 1
    return items[position - 1]
  }
}
