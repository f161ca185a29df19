extension RandomAccessCollection where Index == Int {
  /// Returns the index of the first element that satisfies `isAfter`, using binary search. All elements that satisfy the predicate must
  /// come after all those that don't.
  @inlinable
  package func partitionPoint(where isAfter: (Element) -> Bool) -> Int {
    var low: Int = startIndex
    var high: Int = endIndex
    while low < high {
      let middle: Int = (low + high) / 2
      if isAfter(self[middle]) { high = middle } else { low = middle + 1 }
    }
    return low
  }
}
