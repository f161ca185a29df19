/// Text that is word-wrapped to the available width.
public struct Paragraph: Hashable, Sendable {
  /// The text to wrap. Newlines force a line break.
  public var text: StyledText
  /// The indentation of continuation lines, in columns.
  public var hangingIndent: Int

  public init(_ text: StyledText, hangingIndent: Int = 0) {
    self.text = text
    self.hangingIndent = hangingIndent
  }

  /// Draws as many lines as fit, starting at `firstLine`.
  /// - Returns: The total number of lines at this width, for scrolling.
  @discardableResult
  public func draw(firstLine: Int = 0, in rect: Rect, glyphs: GlyphSet, on buffer: inout CellBuffer) -> Int {
    let lines = glyphs.show(text).wrapped(toColumns: rect.width, hangingIndent: hangingIndent)
    for (row, line) in lines.dropFirst(max(0, firstLine)).prefix(rect.height).enumerated() {
      buffer.write(line, row: row, in: rect)
    }
    return lines.count
  }
}
