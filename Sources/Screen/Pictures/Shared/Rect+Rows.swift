import TerminalUI

extension Rect {
  package static let empty = Rect(x: 0, y: 0, width: 0, height: 0)

  /// Removes rows from the top and returns them.
  package mutating func takeTop(_ count: Int) -> Rect {
    defer { self = rows(count) }
    return rows(0, count: count)
  }

  /// Removes rows from the bottom and returns them.
  package mutating func takeBottom(_ count: Int) -> Rect {
    let rest: Int = max(height - count, 0)
    defer { self = rows(0, count: rest) }
    return rows(rest)
  }
}
