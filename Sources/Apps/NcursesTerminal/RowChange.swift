import CNcurses
import TerminalUI

/// One row of a frame, beside the same row of the previous frame.
///
/// It uses pointers and plain loops because it visits every cell of every frame.
struct RowChange {
  let cells: UnsafePointer<Cell>
  /// Nil if the whole row has to be painted.
  let former: UnsafePointer<Cell>?
  let width: Int

  var hasChanges: Bool {
    guard let former else { return true }
    return memcmp(cells, former, width * MemoryLayout<Cell>.stride) != 0
  }

  /// The next changed cells, up to a stretch of more than `gapMax` unchanged ones.
  func changedColumns(from first: Int, gapMax: Int) -> Range<Int>? {
    var start = first
    while start < width && !isChanged(start) { start += 1 }
    var end = start
    var next = start
    while next < width && next - end <= gapMax {
      if isChanged(next) { end = next + 1 }
      next += 1
    }
    return start < end ? start..<end : nil
  }

  /// A cell has no padding.
  func isChanged(_ x: Int) -> Bool {
    guard let former else { return true }
    return memcmp(cells + x, former + x, MemoryLayout<Cell>.size) != 0
  }

  /// The next column that is not a space, if at most `gapMax` spaces come before it.
  func nextGlyph(after x: Int, gapMax: Int) -> Int? {
    var next = x + 1
    while next < width && next <= x + gapMax + 1 {
      if !cells[next].isSpace { return next }
      next += 1
    }
    return nil
  }
}
