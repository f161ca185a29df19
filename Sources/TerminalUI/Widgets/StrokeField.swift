/// A canvas for drawing lines at any angle with sub-cell resolution. Uses braille patterns (2×4 dots per cell), or falls back to ASCII
/// strokes such as `/`, `\` and `-`.
///
/// Coordinates are in dots from the top left. Anything outside the canvas is clipped.
public struct StrokeField: Sendable {
  public enum Pattern: Hashable, Sendable {
    case solid
    case dashed
    case dotted
  }

  /// The width of a cell, in dots.
  public static let columnsInCell = 2
  /// The height of a cell, in dots.
  public static let rowsInCell = 4

  private struct Mark: Sendable {
    var dots: UInt8 = 0
    var stroke: Character = " "
    var style = Style.text
  }

  private let size: Size
  private let hasDots: Bool
  private var marks: [Mark]

  public init(size: Size, glyphs: GlyphSet) {
    self.size = size
    hasDots = !glyphs.isASCII && !glyphs.isConsole
    marks = Array(repeating: Mark(), count: size.width * size.height)
  }

  /// Draws a line on top of the existing content.
  public mutating func line(from start: Point, to end: Point, _ style: Style, _ pattern: Pattern = .solid) {
    let (width, height) = (end.x - start.x, end.y - start.y)
    let steps = max(abs(width), abs(height), 1)
    var cell: (index: Int, rows: ClosedRange<Int>)?
    for step in stepsInSight(steps, from: start.x, width: width) {
      let x = start.x + (2 * width * step + steps) / (2 * steps)
      let y = start.y + Int((Double(height * step) / Double(steps)).rounded())
      guard let index = index(x, y), Self.isDrawn(step, pattern) else { continue }
      let row = y % Self.rowsInCell
      marks[index].dots |= Self.bit(x % Self.columnsInCell, row)
      marks[index].style = style
      if hasDots { continue }
      let rows = cell?.index == index ? cell?.rows : nil
      let seen = min(rows?.lowerBound ?? row, row)...max(rows?.upperBound ?? row, row)
      cell = (index, seen)
      marks[index].stroke = Self.stroke(seen, isSteep: width == 0, isFalling: (width < 0) == (height < 0))
    }
  }

  /// Skips the steps of a line that are off screen. The line for a long-delayed message can start far to the left.
  private func stepsInSight(_ steps: Int, from x: Int, width: Int) -> Range<Int> {
    guard width == steps else { return 0..<steps + 1 }
    return (-x..<size.width * Self.columnsInCell - x).clamped(to: 0..<steps + 1)
  }

  private func index(_ x: Int, _ y: Int) -> Int? {
    let (column, row) = (x / Self.columnsInCell, y / Self.rowsInCell)
    guard x >= 0, y >= 0, column < size.width, row < size.height else { return nil }
    return row * size.width + column
  }

  private static func isDrawn(_ step: Int, _ pattern: Pattern) -> Bool {
    switch pattern {
    case .solid: true
    case .dashed: step % 6 < 4
    case .dotted: step % 4 == 0
    }
  }

  private static func bit(_ column: Int, _ row: Int) -> UInt8 {
    row == 3 ? (column == 0 ? 0x40 : 0x80) : 1 << UInt8(row + 3 * column)
  }

  /// Chooses an ASCII stroke from the dot rows that a line crosses within one cell.
  private static func stroke(_ rows: ClosedRange<Int>, isSteep: Bool, isFalling: Bool) -> Character {
    if isSteep { return "|" }
    if rows.count > 2 { return isFalling ? "\\" : "/" }
    let middle = rows.lowerBound + rows.upperBound
    return middle < 2 ? "'" : middle > 4 ? "." : "-"
  }
}

extension StrokeField {
  /// Copies the lines into `buffer`, leaving cells that no line crosses unchanged.
  ///
  /// - Parameter rules: The rows that contain a horizontal divider. The divider stays continuous where a line crosses it.
  public func draw(in rect: Rect, rules: Set<Int> = [], on buffer: inout CellBuffer) {
    for row in 0..<min(size.height, rect.height) {
      let isRule = rules.contains(row)
      for column in 0..<min(size.width, rect.width) {
        let mark = marks[row * size.width + column]
        if mark.dots == 0 { continue }
        buffer.write(String(character(of: mark, isRule: isRule)), mark.style, row: row, column: column, in: rect)
      }
    }
  }

  private func character(of mark: Mark, isRule: Bool) -> Character {
    guard hasDots else { return isRule ? "+" : mark.stroke }
    let rule: UInt8 = isRule ? 0x02 | 0x10 : 0
    return Character(Unicode.Scalar(0x2800 + UInt32(mark.dots | rule)) ?? " ")
  }
}
