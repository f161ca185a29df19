extension LineEditor {
  /// Draws the prompt and text in the first row of `rect` and moves the terminal cursor to the insertion point. Long lines scroll to keep
  /// the cursor visible. If the line is empty, `suggestion` is shown as a placeholder.
  package func draw(prompt: String, suggestion: String = "", in rect: Rect, glyphs: GlyphSet, on buffer: inout CellBuffer) {
    let start = buffer.write(glyphs.show(prompt), .prompt, row: 0, in: rect)
    let field = rect.columns(start).row(0)
    guard field.width > 0, field.height > 0 else { return }
    let before = glyphs.show(textBeforeCursor).columns
    let shift = max(0, before - field.width + 1)
    if text.isEmpty {
      buffer.write(glyphs.show(suggestion), .suggestion, row: 0, in: field, ellipsis: glyphs.ellipsis)
    } else {
      buffer.write(glyphs.show(text), .input, row: 0, column: -shift, in: field)
    }
    buffer.cursor = Point(x: field.x + before - shift, y: field.y)
  }
}
