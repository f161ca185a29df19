/// A width and height, measured in cells.
public struct Size: Hashable, Sendable {
  /// The number of columns. A wide character occupies two.
  public var width: Int
  public var height: Int

  /// Negative dimensions are clamped to zero.
  public init(width: Int, height: Int) {
    self.width = max(0, width)
    self.height = max(0, height)
  }

  /// Returns whether `other` fits within this size.
  public func holds(_ other: Size) -> Bool { width >= other.width && height >= other.height }
}
