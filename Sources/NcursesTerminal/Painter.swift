import CNcurses
import TerminalUI

/// Puts buffers on the screen: the cells that are not as they were painted last. Of these ncurses sends what differs.
struct Painter {
  /// What ncurses is asked for a style.
  private struct Look {
    var attributes: Int32
    var pair: Int32
  }

  /// The theme; a new one takes effect with the next painting.
  var theme: Theme {
    didSet { forget() }
  }
  private let depth: ColorDepth
  private let colors: ColorNumbers
  private var looks: [Style: Look] = [:]
  private var painted: CellBuffer?

  /// A painter on an open screen.
  init(theme: Theme, depth: ColorDepth, colors: ColorNumbers) {
    self.theme = theme
    self.depth = depth
    self.colors = colors
  }

  /// Paints everything anew next time: after a change of size or of theme.
  mutating func forget() {
    looks = [:]
    painted = nil
  }

  /// Puts the buffer on a screen of that size and sends the difference.
  mutating func paint(_ buffer: CellBuffer, screen: Size) {
    let area = buffer.bounds.intersection(Rect(screen))
    let before = painted.flatMap { $0.size == buffer.size ? $0 : nil }
    for y in area.y..<area.maxY { paint(buffer.row(y), over: before?.row(y), y: y, width: area.width) }
    painted = buffer
    let place = [buffer.cursor, buffer.selection].compactMap { $0 }.first(where: area.contains)
    terminal_refresh(Int32(place?.y ?? -1), Int32(place?.x ?? -1), place != nil && place == buffer.cursor)
  }

  private mutating func paint(_ row: ArraySlice<Cell>, over before: ArraySlice<Cell>?, y: Int, width: Int) {
    // Neighbours mostly look alike.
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

  /// Most cells are as they were, and to compare characters takes long. Equal ones with other bytes are only painted again.
  @inline(__always)
  private static func hasSameBytes(_ one: ArraySlice<Cell>, _ other: ArraySlice<Cell>, at x: Int) -> Bool {
    one.withUnsafeBufferPointer { one in
      other.withUnsafeBufferPointer { other in memcmp(one.baseAddress! + x, other.baseAddress! + x, MemoryLayout<Cell>.size) == 0 }
    }
  }

  /// Puts a cell on the screen; a wide character that has lost its second half to the screen's edge is a space.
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
    // Without colours there are no pairs, and asking for one would crash.
    let isPlain = depth == .monochrome || (foreground.number < 0 && background.number < 0)
    let look = Look(
      attributes: Int32(attributes.rawValue), pair: isPlain ? 0 : terminal_color_pair(foreground.number, background.number))
    looks[style] = look
    return look
  }
}
