/// A titled border around a pane.
package struct Panel: Hashable, Sendable {
  /// The title, which is shown in the top border.
  package var title: StyledText
  /// Text shown at the right end of the bottom border, such as the position in a list.
  package var note: StyledText
  /// Whether the pane has keyboard focus.
  package var isFocused: Bool

  package init(_ title: String, note: String = "", isFocused: Bool = false) {
    self.init(StyledText(title, .title), note: StyledText(note, .dim), isFocused: isFocused)
  }

  package init(_ title: StyledText, note: StyledText = StyledText(), isFocused: Bool = false) {
    self.title = title
    self.note = note
    self.isFocused = isFocused
  }

  /// Draws the border and clears the interior.
  /// - Returns: The content area, which has one column of padding on each side.
  @discardableResult
  package func draw(in rect: Rect, glyphs: GlyphSet, on buffer: inout CellBuffer) -> Rect {
    buffer.fill(rect)
    buffer.frame(rect, glyphs.border, Style(isFocused ? .borderFocused : .border))
    let edge = rect.columns(2, count: rect.width - 4)
    if !title.isEmpty && edge.width > 2 {
      buffer.write(" " + glyphs.show(title) + " ", row: 0, in: edge, ellipsis: glyphs.ellipsis)
    }
    if !note.isEmpty && note.columns + 2 <= edge.width {
      buffer.write(" " + glyphs.show(note) + " ", row: rect.height - 1, aligned: .right, in: edge)
    }
    return rect.inset(columns: 2, rows: 1)
  }
}
