/// An off-screen grid of character cells.
///
/// All drawing is clipped to the buffer and to the rectangle passed in. Each pane renders as a pure function of its state, a rectangle and
/// a buffer.
package struct CellBuffer: Hashable, Sendable {
  package let size: Size
  /// The position of the terminal cursor, or nil to hide it.
  package var cursor: Point?
  /// The origin of the most recently drawn selection. The hidden terminal cursor is moved there so that screen readers and braille displays
  /// can follow it.
  package internal(set) var selection: Point?
  private(set) var cells: [Cell]

  package init(size: Size) {
    self.size = size
    cells = Array(repeating: .blank, count: size.width * size.height)
  }

  private init(size: Size, cells: [Cell]) {
    self.size = size
    self.cells = cells
  }

  package var bounds: Rect { Rect(size) }

  /// The cell at the given position, which must be in bounds.
  package subscript(x: Int, y: Int) -> Cell {
    precondition(bounds.contains(Point(x: x, y: y)), "no cell at column \(x), row \(y) of \(size.width)×\(size.height)")
    return cells[y * size.width + x]
  }

  /// The cells of row `y`, from left to right. The row must be in bounds.
  package func row(_ y: Int) -> ArraySlice<Cell> { cells[y * size.width..<(y + 1) * size.width] }

  /// Returns a copy without the surrounding blank rows and columns. The result has at least one cell.
  package func trimmed() -> CellBuffer {
    let drawn = cells.indices.filter { cells[$0].scalar != " " }
    let columns = drawn.map { $0 % max(size.width, 1) }
    guard let left = columns.min(), let right = columns.max(), let first = drawn.first, let last = drawn.last else {
      return CellBuffer(size: Size(width: 1, height: 1))
    }
    // If a wide character starts in the last column, extend the range by one column to include its continuation cell.
    let end =
      cells[first / size.width * size.width..<(last / size.width + 1) * size.width].indices
        .contains { $0 % size.width == right + 1 && cells[$0].width == 0 } ? right + 1 : right
    let top = first / size.width
    return part(Rect(x: left, y: top, width: end - left + 1, height: last / size.width - top + 1))
  }

  /// Returns a copy of the cells in `rect`, clipped to the buffer. The copy keeps ``selection`` if that point is in the copied area.
  package func part(_ rect: Rect) -> CellBuffer {
    let area = rect.intersection(bounds)
    var copied: [Cell] = []
    copied.reserveCapacity(area.width * area.height)
    for y in 0..<area.height {
      let start = (area.y + y) * size.width + area.x
      copied += cells[start..<start + area.width]
    }
    var part = CellBuffer(size: area.size, cells: copied)
    if let selection, area.contains(selection) { part.selection = Point(x: selection.x - area.x, y: selection.y - area.y) }
    return part
  }

  /// Copies a region obtained from ``part(_:)`` back to its original position, which must be in bounds.
  package mutating func put(_ part: CellBuffer, at origin: Point) {
    for y in 0..<part.size.height {
      let start = (origin.y + y) * size.width + origin.x
      cells.replaceSubrange(start..<start + part.size.width, with: part.row(y))
    }
    if let selected = part.selection { selection = Point(x: origin.x + selected.x, y: origin.y + selected.y) }
  }

  /// Stores a glyph at an in-bounds position, keeping the cell's background if the style has none. Overwriting one half of a wide character
  /// blanks the other half.
  mutating func place(_ glyph: CellGlyph, _ style: Style, x: Int, y: Int) {
    for column in x..<x + glyph.width { blankPartner(ofColumn: column, row: y) }
    var style = style
    let index = y * size.width + x
    if style.surface == nil { style.surface = cells[index].style.surface }
    cells[index] = Cell(character: glyph.character, style: style, width: UInt8(glyph.width))
    if glyph.width == 2 { cells[index + 1] = Cell(scalar: " ", style: style, width: 0) }
  }

  /// An optimized form of ``place(_:_:x:y:)`` that stores `count` single-column scalars, clipped to `columns`.
  mutating func place(_ text: String, count: Int, _ style: Style, from start: Int, y: Int, in columns: Range<Int>) {
    let shown = (start..<start + count).clamped(to: columns)
    guard !shown.isEmpty else { return }
    blankPartner(ofColumn: shown.lowerBound, row: y)
    blankPartner(ofColumn: shown.upperBound - 1, row: y)
    let rowStart = y * size.width
    var text = text
    cells.withUnsafeMutableBufferPointer { buffer in
      let cells = buffer
      func store(_ scalar: Unicode.Scalar, at x: Int) {
        cells[rowStart + x] = Cell(scalar: scalar, style: style.on(style.surface ?? cells[rowStart + x].style.surface))
      }
      if text.utf8.count == count {
        text.withUTF8 { bytes in
          for x in shown { store(Unicode.Scalar(bytes[x - start]), at: x) }
        }
      } else {
        for (offset, scalar) in text.unicodeScalars.enumerated() where shown.contains(start + offset) { store(scalar, at: start + offset) }
      }
    }
  }

  /// Sets every cell in `area`, which must be in bounds, to a single-column `cell`. If `cell` has no background, each position keeps its
  /// own.
  mutating func overlay(_ area: Rect, with cell: Cell) {
    for y in area.y..<area.maxY {
      for x in area.x..<area.maxX {
        let index: Int = y * size.width + x
        if cells[index].width != 1 { blankPartner(ofColumn: x, row: y) }
        var cell: Cell = cell
        cell.style.surface = cell.style.surface ?? cells[index].style.surface
        cells[index] = cell
      }
    }
  }

  /// Sets every cell in `area`, which must be in bounds, to the same single-column cell.
  mutating func cover(_ area: Rect, with cell: Cell) {
    guard !area.isEmpty else { return }
    for y in area.y..<area.maxY {
      blankPartner(ofColumn: area.x, row: y)
      blankPartner(ofColumn: area.maxX - 1, row: y)
      let start = y * size.width + area.x
      cells.withUnsafeMutableBufferPointer { $0[start..<start + area.width].update(repeating: cell) }
    }
  }

  package mutating func restyle(_ rect: Rect, _ change: (inout Style) -> Void) {
    let area = rect.intersection(bounds)
    for y in area.y..<area.maxY {
      for x in area.x..<area.maxX { change(&cells[y * size.width + x].style) }
    }
  }

  private mutating func blankPartner(ofColumn x: Int, row y: Int) {
    let index = y * size.width + x
    switch cells[index].width {
    case 0: cells[index - 1] = Cell(" ", cells[index - 1].style)
    case 2: cells[index + 1] = Cell(" ", cells[index + 1].style)
    default: break
    }
  }
}
