import CNcurses
import TerminalUI

/// Draws cell buffers with ncurses. The painter passes ncurses only the cells that changed since the last frame. ncurses then works out
/// which updates to send to the terminal.
struct Painter {
  /// The ncurses attributes and colour pair for a style.
  private struct Rendition {
    var attributes: Int32
    var pair: Int32
    /// Whether these attributes affect only the glyph and not the background, so that a space looks the same as an unstyled one.
    var affectsOnlyGlyph: Bool
  }

  /// The maximum number of consecutive spaces that are painted in the colour of the preceding text. A space looks the same in any
  /// foreground colour, so keeping the colour avoids an escape sequence to reset it.
  private static let gapLength: Int = 9

  /// A new theme takes effect with the next frame.
  var theme: Theme {
    didSet { forget() }
  }
  private let depth: ColorDepth
  private let colors: ColorNumbers
  /// A screen uses a few dozen styles, and comparing them all is faster than hashing one.
  private var looks: [(style: Style, rendition: Rendition)] = []
  private var painted: CellBuffer?

  init(theme: Theme, depth: ColorDepth, colors: ColorNumbers) {
    self.theme = theme
    self.depth = depth
    self.colors = colors
  }

  /// Clears the caches so that the next frame is drawn in full. Needed after a resize or theme change.
  mutating func forget() {
    looks = []
    painted = nil
  }

  /// Draws the buffer, clipped to the screen size, and refreshes the terminal.
  mutating func paint(_ buffer: CellBuffer, screen: Size) {
    let area = buffer.bounds.intersection(Rect(screen))
    let before = painted.flatMap { $0.size == buffer.size ? $0 : nil }
    for y in area.y..<area.maxY { paint(buffer.row(y), over: before?.row(y), y: y, width: area.width) }
    painted = buffer
    let place = [buffer.cursor, buffer.selection].compactMap { $0 }.first(where: area.contains)
    terminal_refresh(Int32(place?.y ?? -1), Int32(place?.x ?? -1), place != nil && place == buffer.cursor)
  }

  private mutating func paint(_ row: ArraySlice<Cell>, over before: ArraySlice<Cell>?, y: Int, width: Int) {
    if let before, Self.hasSameBytes(row, before) { return }
    let cells: ArraySlice<Cell> = row.prefix(width)
    func isChanged(_ index: Int) -> Bool { before?[index] != cells[index] }
    guard let first = cells.indices.first(where: isChanged), let last = cells.indices.last(where: isChanged) else { return }
    // Spaces take the colour of the preceding text (see `gapLength`), so also repaint the cells around the changed ones.
    let range: Range<Int> = (first - Self.gapLength - 1..<last + Self.gapLength + 2).clamped(to: cells.indices)
    // Adjacent cells usually share a style, so cache the last lookup.
    var cached: (style: Style, rendition: Rendition)?
    var ink: (rendition: Rendition, end: Int)?
    for index in range where !cells[index].isContinuation {
      let cell: Cell = cells[index]
      var rendition: Rendition = cached.flatMap { $0.style == cell.style ? $0.rendition : nil } ?? rendition(of: cell.style)
      cached = (cell.style, rendition)
      if cell.scalar == " " && rendition.affectsOnlyGlyph {
        if let ink, index < ink.end { rendition = ink.rendition } else if !isChanged(index) && index < first { continue }
      } else {
        let gap: Range<Int> = index + 1..<min(index + Self.gapLength + 2, cells.endIndex)
        let next: Int? = rendition.affectsOnlyGlyph ? gap.first { cells[$0].scalar != " " } : nil
        ink = next.map { (rendition, $0) }
        if !isChanged(index) { continue }
      }
      put(cell, rendition, x: index - cells.startIndex, y: y, width: width)
    }
  }

  /// Compares two rows bytewise, which is faster than comparing their cells. Differing struct padding can make equal rows look different,
  /// which is harmless because the caller then compares them cell by cell.
  private static func hasSameBytes(_ one: ArraySlice<Cell>, _ other: ArraySlice<Cell>) -> Bool {
    one.withUnsafeBytes { one in
      other.withUnsafeBytes { other in
        guard let first = one.baseAddress, let second = other.baseAddress else { return true }
        return memcmp(first, second, one.count) == 0
      }
    }
  }

  /// Draws one cell. A wide character clipped by the edge of the screen is drawn as a space.
  private func put(_ cell: Cell, _ rendition: Rendition, x: Int, y: Int, width: Int) {
    let isCut = x + Int(cell.width) > width
    if var scalar = isCut ? 0x20 : cell.scalar?.value {
      terminal_put(Int32(y), Int32(x), &scalar, 1, isCut ? 1 : Int32(cell.width), rendition.attributes, rendition.pair)
    } else {
      let values = cell.character.unicodeScalars.map(\.value)
      terminal_put(Int32(y), Int32(x), values, Int32(values.count), Int32(cell.width), rendition.attributes, rendition.pair)
    }
  }

  private mutating func rendition(of style: Style) -> Rendition {
    if let known = looks.first(where: { $0.style == style }) { return known.rendition }
    let resolved = theme.resolve(style, at: depth)
    let background = colors.background(resolved.background)
    let foreground = colors.foreground(resolved.foreground, on: background)
    let attributes = resolved.attributes.union(foreground.attributes).union(background.attributes)
    // Without colour support there are no colour pairs, and requesting one would crash.
    let isPlain = depth == .monochrome || (foreground.number < 0 && background.number < 0)
    let rendition = Rendition(
      attributes: Int32(attributes.rawValue), pair: isPlain ? 0 : terminal_color_pair(foreground.number, background.number),
      affectsOnlyGlyph: background.number < 0 && attributes.isDisjoint(with: [.reverse, .underline]))
    looks.append((style, rendition))
    return rendition
  }
}
