/// The row of key hints at the bottom of the screen. Trailing hints that don't fit completely are omitted.
package struct KeyHintBar: Hashable, Sendable {
  /// The hints, ordered from most to least useful.
  package var hints: [KeyHint]

  package init(_ hints: [KeyHint]) { self.hints = hints }

  /// Draws the bar in the first row of `rect`.
  /// - Returns: The rectangle of each visible hint, in order, for mouse hit testing.
  @discardableResult
  package func draw(in rect: Rect, glyphs: GlyphSet, on buffer: inout CellBuffer) -> [Rect] {
    let line = rect.row(0)
    buffer.fill(line, surface: .keyHint)
    var places: [Rect] = []
    var column = 1
    for hint in hints {
      let text = StyledText(glyphs.show(hint.key), .key) + StyledText(" " + glyphs.show(hint.label), .keyHint)
      let width = text.columns
      guard column + width < line.width else { break }
      buffer.write(text, row: 0, column: column, in: line)
      places.append(line.columns(column, count: width))
      column += width + 2
    }
    return places
  }
}
