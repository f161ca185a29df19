import CNcurses
import TerminalUI

/// Draws cell buffers with ncurses. Only the cells that changed since the last frame are passed on, and ncurses then sends its own diff to
/// the terminal.
struct Painter {
  /// The ncurses attributes and colour pair for a style.
  private struct Look {
    var attributes: Int32
    var pair: Int32
  }

  /// A new theme takes effect with the next frame.
  var theme: Theme {
    didSet { forget() }
  }
  private let depth: ColorDepth
  private let colors: ColorNumbers
  private var looks: [Style: Look] = [:]
  private var painted: CellBuffer?

  init(theme: Theme, depth: ColorDepth, colors: ColorNumbers) {
    self.theme = theme
    self.depth = depth
    self.colors = colors
  }

  /// Clears the caches so that the next frame is drawn in full. Needed after a resize or theme change.
  mutating func forget() {
    looks = [:]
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
    // Adjacent cells usually share a style, so cache the last lookup.
    var last: (style: Style, look: Look)?
    for x in 0..<min(width, row.count) {
      if let before, Self.hasSameBytes(row, before, at: x) { continue }
      let cell = row[row.startIndex + x]
      if cell.isContinuation { continue }
      let look = last.flatMap { $0.style == cell.style ? $0.look : nil } ?? look(of: cell.style)
      last = (cell.style, look)
      put(cell, look, x: x, y: y, width: width)
    }
  }

  /// Compares raw bytes, because most cells are unchanged and comparing `Character`s is slow. A false negative only causes a repaint.
  @inline(__always)
  private static func hasSameBytes(_ one: ArraySlice<Cell>, _ other: ArraySlice<Cell>, at x: Int) -> Bool {
    one.withUnsafeBufferPointer { one in
      other.withUnsafeBufferPointer { other in memcmp(one.baseAddress! + x, other.baseAddress! + x, MemoryLayout<Cell>.size) == 0 }
    }
  }

  /// Draws one cell. A wide character clipped by the edge of the screen is drawn as a space.
  private func put(_ cell: Cell, _ look: Look, x: Int, y: Int, width: Int) {
    let isCut = x + Int(cell.width) > width
    let scalars = cell.character.unicodeScalars
    var rest = scalars.makeIterator()
    let first = rest.next()
    if isCut || rest.next() == nil {
      var scalar = isCut ? 0x20 : first?.value ?? 0x20
      terminal_put(Int32(y), Int32(x), &scalar, 1, isCut ? 1 : Int32(cell.width), look.attributes, look.pair)
    } else {
      let values = scalars.map(\.value)
      terminal_put(Int32(y), Int32(x), values, Int32(values.count), Int32(cell.width), look.attributes, look.pair)
    }
  }

  private mutating func look(of style: Style) -> Look {
    if let known = looks[style] { return known }
    let resolved = theme.resolve(style, at: depth)
    let background = colors.background(resolved.background)
    let foreground = colors.foreground(resolved.foreground, on: background)
    let attributes = resolved.attributes.union(foreground.attributes).union(background.attributes)
    // Without colour support there are no colour pairs, and requesting one would crash.
    let isPlain = depth == .monochrome || (foreground.number < 0 && background.number < 0)
    let look = Look(
      attributes: Int32(attributes.rawValue), pair: isPlain ? 0 : terminal_color_pair(foreground.number, background.number))
    looks[style] = look
    return look
  }
}
