/// A value associated with a log index.
protocol AtIndex {
  var index: LogIndex { get }
}

extension Entry: AtIndex {}

/// Lookups in an array that is sorted by index, has no duplicate indexes, and usually has no gaps.
extension FrontTrimmedArray where Element: AtIndex {
  /// Returns the position of the first element at or above `index`, or `count` if there is none.
  ///
  /// Complexity: constant at either end or if there are no gaps below `index`, otherwise logarithmic.
  @inline(__always)
  func position(of index: LogIndex) -> Int {
    let end = count
    guard end > 0, self[end - 1].index >= index else { return end }
    let first = self[0].index
    if index <= first { return 0 }
    // First try the position that `index` would have if the indexes had no gaps. If there are gaps, the real position is lower.
    let position = Int(clamping: index - first)
    if position < end && self[position].index == index { return position }
    return search(for: index, before: Swift.min(position, end))
  }

  private func search(for index: LogIndex, before end: Int) -> Int {
    var low = 0
    var high = end
    while low < high {
      let middle = (low + high) / 2
      if self[middle].index < index { low = middle + 1 } else { high = middle }
    }
    return low
  }

  /// The position of the element at `index`, if there is one.
  @inline(__always)
  func position(at index: LogIndex) -> Int? {
    let position = position(of: index)
    return position < count && self[position].index == index ? position : nil
  }
}
