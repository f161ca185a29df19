extension CellBuffer {
  /// Fills a rectangle with `character`, replacing the previous contents, including the background.
  package mutating func fill(_ rect: Rect, _ style: Style = .text, with character: Character = " ") {
    let area = rect.intersection(bounds)
    let glyph = CellGlyph.glyphs(of: character).first { $0.width == 1 } ?? .replacement
    cover(area, with: Cell(character: glyph.character, style: style, width: 1))
  }

  /// Clears a rectangle to the background of `surface`. Text written there later keeps that background.
  package mutating func fill(_ rect: Rect, surface: StyleRole) { fill(rect, Style(surface, on: surface)) }

  /// Draws a border just inside the rectangle. Does nothing if the rectangle is smaller than 2×2.
  package mutating func frame(_ rect: Rect, _ glyphs: BorderGlyphs, _ style: Style) {
    guard rect.width >= 2, rect.height >= 2 else { return }
    let top = Rect(x: rect.x + 1, y: rect.y, width: rect.width - 2, height: 1)
    let left = Rect(x: rect.x, y: rect.y + 1, width: 1, height: rect.height - 2)
    draw(glyphs.horizontal, style, over: top)
    draw(glyphs.horizontal, style, over: Rect(x: top.x, y: rect.maxY - 1, width: top.width, height: 1))
    draw(glyphs.vertical, style, over: left)
    draw(glyphs.vertical, style, over: Rect(x: rect.maxX - 1, y: left.y, width: 1, height: left.height))
    draw(glyphs.topLeft, style, over: Rect(x: rect.x, y: rect.y, width: 1, height: 1))
    draw(glyphs.topRight, style, over: Rect(x: rect.maxX - 1, y: rect.y, width: 1, height: 1))
    draw(glyphs.bottomLeft, style, over: Rect(x: rect.x, y: rect.maxY - 1, width: 1, height: 1))
    draw(glyphs.bottomRight, style, over: Rect(x: rect.maxX - 1, y: rect.maxY - 1, width: 1, height: 1))
  }

  /// Draws a character in every cell of a rectangle, preserving each cell's background. Used for divider lines and gauges.
  package mutating func draw(_ character: Character, _ style: Style, over rect: Rect) {
    guard let glyph = CellGlyph.single(character), glyph.width == 1 else {
      for row in 0..<rect.height { write(String(repeating: character, count: rect.width), style, row: row, in: rect) }
      return
    }
    overlay(rect.intersection(bounds), with: Cell(glyph.character, style))
  }

  /// Highlights a rectangle as selected. Cells keep their own attributes, so bold and underlined entries remain recognizable.
  package mutating func select(_ rect: Rect) {
    restyle(rect) { $0 = Style(.selection, $0.attributes) }
    selection = rect.origin
  }
}
