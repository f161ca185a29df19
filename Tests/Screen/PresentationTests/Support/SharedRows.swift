import TerminalUI

/// Collects one row, such as the status line, from many screens, so that a change to that row affects only one golden file.
struct SharedRows {
  let record: ScreenRecord

  private static let nameColumns = 24

  init(_ screens: [(name: String, record: ScreenRecord)], row: (ScreenRecord) -> Int) {
    let width = Self.nameColumns + (screens.map(\.record.unicode.size.width).max() ?? 0)
    var unicode = CellBuffer(size: Size(width: width, height: screens.count))
    var ascii = unicode
    for (line, screen) in screens.enumerated() {
      let place = row(screen.record)
      Self.write(screen.name, screen.record.unicode.row(place), at: line, on: &unicode)
      Self.write(screen.name, screen.record.ascii.row(place), at: line, on: &ascii)
    }
    let first = screens[0].record
    record = ScreenRecord(unicode: unicode, ascii: ascii, dark: first.dark, mono: first.mono, rows: 0..<screens.count)
  }

  private static func write(_ name: String, _ cells: ArraySlice<Cell>, at line: Int, on buffer: inout CellBuffer) {
    let room = buffer.bounds.row(line)
    buffer.write(name, row: 0, in: room)
    for (column, cell) in cells.enumerated() where !cell.isContinuation {
      buffer.write(String(cell.character), cell.style, row: 0, column: nameColumns + column, in: room)
    }
  }
}
