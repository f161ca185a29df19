/// A grid of cells: a screen that has not been painted yet.
///
/// Drawing is clipped everywhere: writing outside of the grid or of the rectangle given changes nothing there. A pane is a pure function of its
/// state, a rectangle and a buffer.
public struct CellBuffer: Hashable, Sendable {
  /// Columns and rows.
  public let size: Size
  /// Where the terminal's cursor stands; hidden when nothing.
  public var cursor: Point?
  /// Where the last thing begins that was shown as selected. The terminal's cursor goes there unseen: displays for the blind follow it.
  public internal(set) var selection: Point?
  private(set) var cells: [Cell]

  /// A grid of blanks.
  public init(size: Size) {
    self.size = size
    cells = Array(repeating: .blank, count: size.width * size.height)
  }

  /// The whole grid.
  public var bounds: Rect { Rect(size) }

  /// The cell in a place; the place must be inside the grid.
  public subscript(x: Int, y: Int) -> Cell {
    precondition(bounds.contains(Point(x: x, y: y)), "no cell at column \(x), row \(y) of \(size.width)×\(size.height)")
    return cells[y * size.width + x]
  }

  /// The cells of a row from left to right; the row must be inside the grid.
  public func row(_ y: Int) -> ArraySlice<Cell> { cells[y * size.width..<(y + 1) * size.width] }

  /// What is drawn on it, without the blank rows and columns around it; at least one cell.
  public func trimmed() -> CellBuffer {
    let drawn = cells.indices.filter { cells[$0].character != " " }
    let columns = drawn.map { $0 % max(size.width, 1) }
    guard let left = columns.min(), let right = columns.max(), let first = drawn.first, let last = drawn.last else {
      return CellBuffer(size: Size(width: 1, height: 1))
    }
    // A wide character has an empty cell behind it.
    let end =
      cells[first / size.width * size.width..<(last / size.width + 1) * size.width].indices
        .contains { $0 % size.width == right + 1 && cells[$0].width == 0 } ? right + 1 : right
    let top = first / size.width
    return part(Rect(x: left, y: top, width: end - left + 1, height: last / size.width - top + 1))
  }

  /// A rectangle of it, as far as it is inside, with the selection if it is there.
  public func part(_ rect: Rect) -> CellBuffer {
    let area = rect.intersection(bounds)
    var part = CellBuffer(size: area.size)
    for y in 0..<area.height {
      let start = (area.y + y) * size.width + area.x
      part.cells.replaceSubrange(y * area.width..<(y + 1) * area.width, with: cells[start..<start + area.width])
    }
    if let selection, area.contains(selection) { part.selection = Point(x: selection.x - area.x, y: selection.y - area.y) }
    return part
  }

  /// Puts a part back that was taken from the same place; the place must be inside the grid.
  public mutating func put(_ part: CellBuffer, at origin: Point) {
    for y in 0..<part.size.height {
      let start = (origin.y + y) * size.width + origin.x
      cells.replaceSubrange(start..<start + part.size.width, with: part.row(y))
    }
    if let selected = part.selection { selection = Point(x: origin.x + selected.x, y: origin.y + selected.y) }
  }

  /// Puts a glyph in a place inside the grid, keeping the cell's surface when the style has none. A wide character that loses one half loses
  /// both: what remains of it becomes a blank.
  mutating func place(_ glyph: CellGlyph, _ style: Style, x: Int, y: Int) {
    for column in x..<x + glyph.width { blankPartner(ofColumn: column, row: y) }
    var style = style
    let index = y * size.width + x
    if style.surface == nil { style.surface = cells[index].style.surface }
    cells[index] = Cell(character: glyph.character, style: style, width: UInt8(glyph.width))
    if glyph.width == 2 { cells[index + 1] = Cell(character: " ", style: style, width: 0) }
  }

  /// Puts scalars of one column each beside each other, those that stand in some columns; see ``place(_:_:x:y:)``.
  mutating func place(_ scalars: String.UnicodeScalarView, _ style: Style, from start: Int, y: Int, in columns: Range<Int>) {
    var x = start
    let ascii = Self.ascii
    for scalar in scalars {
      if x >= columns.upperBound { return }
      if x >= columns.lowerBound {
        let index = y * size.width + x
        if cells[index].width != 1 { blankPartner(ofColumn: x, row: y) }
        var style = style
        if style.surface == nil { style.surface = cells[index].style.surface }
        cells[index] = Cell(character: scalar.isASCII ? ascii[Int(scalar.value)] : Character(scalar), style: style, width: 1)
      }
      x += 1
    }
  }

  /// To make a character of a scalar takes longer than all else that a cell needs.
  private static let ascii = (0..<128 as Range<UInt8>).map { Character(Unicode.Scalar($0)) }

  /// Makes every cell of a rectangle inside the grid the same one, of one column.
  mutating func cover(_ area: Rect, with cell: Cell) {
    guard !area.isEmpty else { return }
    for y in area.y..<area.maxY {
      blankPartner(ofColumn: area.x, row: y)
      blankPartner(ofColumn: area.maxX - 1, row: y)
      for index in y * size.width + area.x..<y * size.width + area.maxX { cells[index] = cell }
    }
  }

  /// Changes the style of every cell of a rectangle.
  public mutating func restyle(_ rect: Rect, _ change: (inout Style) -> Void) {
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
