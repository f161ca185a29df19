import TerminalUI

// Panels and tiles. Half blocks let a tile begin and end in the middle of a row.
extension PictureCanvas {
  /// Puts a background behind whatever has none yet, so it comes after the drawing. Does nothing unless the glyphs are shaded.
  package mutating func shade(_ rect: Rect, as surface: StyleRole = .panel) {
    guard glyphs.isShaded else { return }
    buffer.restyle(rect) { style in style.surface = style.surface ?? surface }
  }

  /// Writes a panel's title in its first row. Without a background, a thin line marks the panel's edge.
  package mutating func title(_ title: String, of panel: Rect) {
    let text = StyledText(title, .title, .bold)
    if glyphs.isShaded { write(text, row: 0, column: 1, in: panel) } else { divider([text], in: panel) }
  }

  /// Separates two panels that have no backgrounds.
  mutating func drawGutter(x: Int, over lines: Range<Int>) {
    guard !glyphs.isShaded else { return }
    for y in lines where isBlank(Rect(x: x, y: y, width: 1, height: 1)) { put("│", Style(.border), column: x, in: bounds.row(y)) }
  }

  /// Fills the part of a node's line, and as much above and below it as the rows allow.
  mutating func drawTile(_ style: Style, around line: Rect, _ rows: NodeRows) {
    let block = rows.block(around: line)
    buffer.fill(block, style)
    guard rows.hasTiles, let edge = style.edge else { return }
    for (style, y) in [(edge.upsideDown, block.y - 1), (edge, block.maxY)] where !rows.walls.contains(y) {
      rule("▀", style, over: block.x..<block.maxX, y: y)
    }
  }

  /// Draws the outline of a tile. A wall takes the place of the edge that it meets.
  mutating func drawOutline(_ style: Style, isDashed: Bool, around line: Rect, _ rows: NodeRows) {
    let block = rows.block(around: line)
    guard block.width > 2 else { return }
    let across = String(repeating: isDashed ? "╌" : "─", count: block.width - 2)
    for (edge, y) in [("╭\(across)╮", block.y - 1), ("╰\(across)╯", block.maxY)] where !rows.walls.contains(y) {
      write(StyledText(edge, style), at: Point(x: block.x, y: y))
    }
    for x in [block.x, block.maxX - 1] {
      buffer.draw(isDashed ? "┆" : "│", style, over: Rect(x: x, y: block.y, width: 1, height: block.height))
    }
  }
}

extension CellBuffer {
  /// Leaves grey text on the panels and the tiles. A reversed tile loses its fill, and so its half blocks too.
  package mutating func dim() {
    for y in 0..<size.height {
      for x in 0..<size.width where self[x, y].style.attributes.contains(.extendsReversed) {
        fill(Rect(x: x, y: y, width: 1, height: 1), self[x, y].style)
      }
    }
    restyle(bounds) { style in
      if !style.attributes.contains(.extendsSurface) { style = Style(.dim, on: style.surface) }
    }
  }
}

extension Style {
  /// The style of the half blocks that continue this style's background. Nil if it has none.
  var edge: Style? { attributes.contains(.reverse) ? Style(role, .extendsReversed) : surface.map { Style($0, .extendsSurface) } }

  /// Turns an upper half block into a lower one. In many fonts, the lower half block leaves a seam under itself.
  var upsideDown: Style { Style(role, attributes.union(.reverse), on: surface) }
}
