/// A list of text rows that scrolls to keep the selection visible.
package struct ScrollingList: Sendable {
  package var count: Int
  /// The selection, or nil for a non-interactive list, which shows its first rows.
  package var cursor: ListCursor?
  /// Whether to highlight the selection. Only the focused pane does.
  package var showsSelection: Bool
  /// Returns the text of a row. Called only for visible rows.
  package var row: @Sendable (Int) -> StyledText

  /// Creates a list whose rows are built lazily.
  package init(count: Int, cursor: ListCursor?, showsSelection: Bool = true, row: @escaping @Sendable (Int) -> StyledText) {
    self.count = count
    self.cursor = cursor
    self.showsSelection = showsSelection
    self.row = row
  }

  /// Creates a list from existing rows.
  package init(_ rows: [StyledText], cursor: ListCursor?, showsSelection: Bool = true) {
    self.init(count: rows.count, cursor: cursor, showsSelection: showsSelection) { rows[$0] }
  }

  /// Draws the visible rows. Arrows in the last column indicate that there are more rows above or below.
  /// - Returns: The range of visible rows.
  @discardableResult
  package func draw(in rect: Rect, glyphs: GlyphSet, on buffer: inout CellBuffer) -> Range<Int> {
    let visible = (cursor ?? ListCursor()).window(count: count, height: rect.height)
    for (line, index) in visible.enumerated() {
      buffer.write(glyphs.show(row(index)), row: line, in: rect, ellipsis: glyphs.ellipsis)
      if showsSelection, let cursor, index == max(0, min(cursor.selected, count - 1)) { buffer.select(rect.row(line)) }
    }
    let lastColumn = rect.columns(rect.width - 1)
    if visible.lowerBound > 0 { buffer.write(glyphs.arrowUp, .dim, row: 0, in: lastColumn) }
    if visible.upperBound < count { buffer.write(glyphs.arrowDown, .dim, row: rect.height - 1, in: lastColumn) }
    return visible
  }
}
