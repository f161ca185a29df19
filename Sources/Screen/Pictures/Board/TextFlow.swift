import TerminalUI

/// Fills some lines with short texts, each in the first line that has room for it.
struct TextFlow {
  /// What is left of each line.
  var lines: [Rect]

  private static let gap: Int = 2
  /// Less room would hold only a fragment.
  private static let wrappedWidthMin: Int = 24

  /// Returns the texts that found no room.
  @discardableResult
  mutating func write(_ texts: [StyledText], on canvas: inout PictureCanvas) -> [StyledText] {
    var unplaced: [StyledText] = []
    for text in texts.map(canvas.glyphs.show) {
      let width = text.columns
      guard let line = lines.firstIndex(where: { $0.width >= width }) else {
        unplaced.append(text)
        continue
      }
      canvas.buffer.write(text, row: 0, in: lines[line])
      lines[line] = lines[line].columns(width + Self.gap)
    }
    return unplaced
  }

  /// Like `write`, but leaves the rest of each line that it uses empty.
  mutating func writeApart(_ texts: [StyledText], on canvas: inout PictureCanvas) {
    let before = lines
    write(texts, on: &canvas)
    lines = lines.filter(before.contains)
  }

  /// Like `write`, but wraps a text that is too long for any line.
  mutating func writeWrapping(_ texts: [StyledText], on canvas: inout PictureCanvas) {
    for text in write(texts, on: &canvas) {
      let widest = lines.reduce(0) { max($0, $1.width) }
      guard widest >= Self.wrappedWidthMin else { return }
      let roomy = lines.indices.filter { 2 * lines[$0].width > widest }
      let width = roomy.reduce(widest) { min($0, lines[$1].width) }
      for (line, part) in zip(roomy, text.wrapped(toColumns: max(width, 1))) {
        canvas.buffer.write(part, row: 0, in: lines[line])
        lines[line] = lines[line].columns(part.columns + Self.gap)
      }
    }
  }
}
