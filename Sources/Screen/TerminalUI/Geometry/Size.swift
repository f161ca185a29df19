/// A width and height, measured in cells.
package struct Size: Hashable, Sendable {
  /// The number of columns. A wide character occupies two.
  package var width: Int
  package var height: Int

  /// Negative dimensions are clamped to zero.
  package init(width: Int, height: Int) {
    self.width = max(0, width)
    self.height = max(0, height)
  }

  /// Returns whether `other` fits within this size.
  package func holds(_ other: Size) -> Bool { width >= other.width && height >= other.height }
}
