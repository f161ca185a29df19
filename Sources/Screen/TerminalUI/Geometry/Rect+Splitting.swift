extension Rect {
  /// Splits the rectangle into full-width parts from top to bottom, separated by `gap` rows.
  package func splitRows(_ extents: [Extent], gap: Int = 0) -> [Rect] {
    var top = y
    return Extent.lengths(of: extents, in: height - gap * max(0, extents.count - 1)).map { length in
      let part = Rect(x: x, y: top, width: width, height: length).intersection(self)
      top += length + gap
      return part
    }
  }

  /// Splits the rectangle into full-height parts from left to right, separated by `gap` columns.
  package func splitColumns(_ extents: [Extent], gap: Int = 0) -> [Rect] {
    var left = x
    return Extent.lengths(of: extents, in: width - gap * max(0, extents.count - 1)).map { length in
      let part = Rect(x: left, y: y, width: length, height: height).intersection(self)
      left += length + gap
      return part
    }
  }
}
