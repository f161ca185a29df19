/// A single-line bar, such as the status bar, with left- and right-aligned text. The left text is truncated if both don't fit.
package struct Bar: Hashable, Sendable {
  /// The style role of the bar's background.
  package var surface: StyleRole
  package var left: StyledText
  package var right: StyledText

  package init(_ surface: StyleRole, left: StyledText, right: StyledText = StyledText()) {
    self.surface = surface
    self.left = left
    self.right = right
  }

  /// Draws the bar in the first row of `rect`.
  package func draw(in rect: Rect, glyphs: GlyphSet, on buffer: inout CellBuffer) {
    let line = rect.row(0)
    buffer.fill(line, surface: surface)
    let rightText = glyphs.show(right)
    let rightColumns = rightText.columns
    let showsRight = !right.isEmpty && rightColumns + 2 <= line.width
    if showsRight { buffer.write(plainOnSurface(rightText), row: 0, column: line.width - rightColumns - 1, in: line) }
    let room = line.columns(1, count: line.width - 1 - (showsRight ? rightColumns + 2 : 0))
    buffer.write(plainOnSurface(glyphs.show(left)), row: 0, in: room, ellipsis: glyphs.ellipsis)
  }

  /// Applies the bar's style role (`surface`) to the spans that have the default role. Other spans are unchanged.
  private func plainOnSurface(_ text: StyledText) -> StyledText {
    text.restyled { $0.role == .text ? Style(surface, $0.attributes, on: $0.surface) : $0 }
  }
}
