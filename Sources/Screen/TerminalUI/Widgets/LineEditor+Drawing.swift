extension LineEditor {
  private static let fieldWidthMin: Int = 8

  /// Draws the prompt and text in the first row of `rect` and moves the terminal cursor to the insertion point. Long lines scroll to keep
  /// the cursor visible. If the line is empty, `suggestion` is shown as a placeholder.
  package func draw(prompt: String, suggestion: String = "", in rect: Rect, glyphs: GlyphSet, on buffer: inout CellBuffer) {
    // In a narrow terminal, the prompt gives way to what is typed.
    let fieldWidth = min(length + 1, Self.fieldWidthMin)
    let promptWidth = max(rect.width - fieldWidth, rect.width / 4)
    let start = buffer.write(glyphs.show(prompt), .prompt, row: 0, in: rect.columns(0, count: promptWidth))
    let field = rect.columns(min(start, promptWidth)).row(0)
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
