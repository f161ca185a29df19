import TerminalUI

extension Rect {
  /// Whether the two share a row, and have fewer than `gap` blank cells between them there.
  func touches(_ other: Rect, gap: Int = 1) -> Bool {
    let sharesRow = y < other.maxY && other.y < maxY
    return sharesRow && x < other.maxX + gap && other.x < maxX + gap
  }
}
