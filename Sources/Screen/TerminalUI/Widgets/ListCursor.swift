/// The selection and scroll position of a list.
package struct ListCursor: Hashable, Sendable {
  /// The zero-based index of the selected row.
  package var selected: Int
  /// The preferred first visible row. Clamped to the list when drawing.
  package var offset: Int

  package init(selected: Int = 0, offset: Int = 0) {
    self.selected = selected
    self.offset = offset
  }

  /// Moves the selection by `rows`, stopping at either end of a list of `count` rows.
  package mutating func move(by rows: Int, count: Int) {
    let (target, overflowed) = selected.addingReportingOverflow(rows)
    selected = clamp(overflowed ? (rows < 0 ? 0 : count - 1) : target, count: count)
  }

  /// Returns the rows visible in a viewport of `height` rows, scrolling as little as possible to show the selection.
  package func window(count: Int, height: Int) -> Range<Int> {
    guard count > 0, height > 0 else { return 0..<0 }
    let row = clamp(selected, count: count)
    let first = max(0, min(max(min(offset, row), row - height + 1), count - height))
    return first..<min(count, first + height)
  }

  /// Saves the scroll position, so that the list scrolls only when the selection leaves the viewport.
  package mutating func saveScrollPosition(count: Int, height: Int) {
    selected = clamp(selected, count: count)
    offset = window(count: count, height: height).lowerBound
  }

  private func clamp(_ row: Int, count: Int) -> Int { max(0, min(row, count - 1)) }
}
