/// A rectangular region of cells, such as the area of a pane.
package struct Rect: Hashable, Sendable {
  package var x: Int
  package var y: Int
  package var width: Int
  package var height: Int

  /// Creates a rectangle whose top-left cell is (`x`, `y`). A negative width or height is clamped to zero.
  package init(x: Int, y: Int, width: Int, height: Int) {
    self.x = x
    self.y = y
    self.width = max(0, width)
    self.height = max(0, height)
  }

  package init(_ size: Size) { self.init(x: 0, y: 0, width: size.width, height: size.height) }

  /// One past the last column.
  package var maxX: Int { x + width }
  /// One past the last row.
  package var maxY: Int { y + height }
  package var isEmpty: Bool { width == 0 || height == 0 }
  package var origin: Point { Point(x: x, y: y) }
  package var size: Size { Size(width: width, height: height) }

  package func contains(_ point: Point) -> Bool {
    point.x >= x && point.x < maxX && point.y >= y && point.y < maxY
  }

  /// Returns the overlap of the two rectangles, which is empty if they are disjoint.
  package func intersection(_ other: Rect) -> Rect {
    let left = max(x, other.x)
    let top = max(y, other.y)
    return Rect(x: left, y: top, width: min(maxX, other.maxX) - left, height: min(maxY, other.maxY) - top)
  }

  /// Shrinks the rectangle by `columns` on the left and right and by `rows` at the top and bottom.
  package func inset(columns: Int = 1, rows: Int = 1) -> Rect {
    Rect(x: x + min(columns, width), y: y + min(rows, height), width: width - 2 * columns, height: height - 2 * rows)
  }

  /// Returns the row at offset `index` from the top, or an empty rectangle if that is past the bottom.
  package func row(_ index: Int) -> Rect { rows(index, count: 1) }

  /// Returns `count` rows starting at offset `first` from the top, clipped to this rectangle.
  package func rows(_ first: Int, count: Int = .max) -> Rect {
    let start = min(max(0, first), height)
    return Rect(x: x, y: y + start, width: width, height: min(count, height - start))
  }

  /// Returns `count` columns starting at offset `first` from the left, clipped to this rectangle.
  package func columns(_ first: Int, count: Int = .max) -> Rect {
    let start = min(max(0, first), width)
    return Rect(x: x + start, y: y, width: min(count, width - start), height: height)
  }

  /// Returns a centred rectangle of the given size, shrunk to fit if necessary. Used to position dialogs.
  package func centered(_ size: Size) -> Rect {
    let innerWidth = min(size.width, width)
    let innerHeight = min(size.height, height)
    return Rect(x: x + (width - innerWidth) / 2, y: y + (height - innerHeight) / 2, width: innerWidth, height: innerHeight)
  }
}
