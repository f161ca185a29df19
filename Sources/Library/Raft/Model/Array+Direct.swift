// These shadow the standard library's properties within this module, and mean the same. Its own are generic over every collection, which
// is slow in a debug build.
extension Array {
  @inlinable var isEmpty: Bool { count == 0 }

  @inlinable var indices: Range<Int> { Range(uncheckedBounds: (0, count)) }

  @inlinable var first: Element? { isEmpty ? nil : self[0] }

  @inlinable var last: Element? { isEmpty ? nil : self[count - 1] }
}
