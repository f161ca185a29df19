/// An array optimized for appending at the back and removing from the front.
///
/// Removed elements stay in memory until they outnumber the remaining ones, and are then dropped together.
@usableFromInline
package struct FrontTrimmedArray<Element> {
  @usableFromInline var storage: [Element]
  @usableFromInline var start: Int = 0

  @inlinable package init(_ elements: [Element] = []) { storage = elements }

  /// The elements as an array. Complexity: constant if no removed elements are still buffered, otherwise linear.
  @inlinable package var elements: [Element] { start == 0 ? storage : Array(storage[start...]) }

  /// The elements at `positions`. If that is all of the buffer, the result shares it.
  @inline(__always)
  func part(_ positions: Range<Int>) -> [Element] {
    positions.count == storage.count ? storage : Array(storage[start + positions.lowerBound..<start + positions.upperBound])
  }

  @inlinable package mutating func append(_ element: consuming Element) { storage.append(element) }

  /// Appends elements. An empty array shares their storage instead of copying them.
  mutating func append(contentsOf elements: [Element]) {
    if storage.isEmpty {
      storage = elements
    } else if elements.count == 1 {
      storage.append(elements[0])
    } else {
      storage.append(contentsOf: elements)
    }
  }

  /// Inserts an element. Complexity: linear in the number of elements after `position`.
  @inlinable @inline(__always)
  package mutating func insert(_ element: consuming Element, at position: Int) {
    if position == count { storage.append(element) } else { storage.insert(element, at: start + position) }
  }

  /// Removes an element. Complexity: amortized constant for the first element, otherwise linear in the number of elements after `position`.
  @inlinable
  package mutating func remove(at position: Int) {
    if position == 0 { removeFirst(1) } else { storage.remove(at: start + position) }
  }

  /// Removes the first `count` elements. Complexity: amortized linear in `count`.
  @inlinable
  mutating func removeFirst(_ count: Int) {
    start += count
    if start == storage.count {
      storage.removeAll(keepingCapacity: true)
      start = 0
    } else if start > storage.count / 2 {
      storage.removeFirst(start)
      start = 0
    }
  }

  /// The number of leading elements that satisfy `isBefore`, which no later element may satisfy. Complexity: logarithmic.
  func partitionPoint(_ isBefore: (Element) -> Bool) -> Int {
    var low: Int = 0
    var high: Int = count
    while low < high {
      let middle: Int = (low + high) / 2
      if isBefore(self[middle]) { low = middle + 1 } else { high = middle }
    }
    return low
  }

  @inlinable
  package mutating func removeAll(where isGone: (Element) -> Bool) {
    storage.removeFirst(start)
    start = 0
    storage.removeAll(where: isGone)
  }
}

extension FrontTrimmedArray: RandomAccessCollection {
  @inlinable @inline(__always) package var startIndex: Int { 0 }
  @inlinable @inline(__always) package var endIndex: Int { storage.count - start }
  @inlinable @inline(__always) package var count: Int { storage.count - start }

  @inlinable
  package subscript(position: Int) -> Element {
    @inline(__always) get { storage[start + position] }
    @inline(__always) _modify { yield &storage[start + position] }
  }
}

extension FrontTrimmedArray: Equatable where Element: Equatable {
  /// Compares the remaining elements, ignoring removed ones that are still buffered.
  @usableFromInline
  package static func == (left: FrontTrimmedArray, right: FrontTrimmedArray) -> Bool { left.elementsEqual(right) }
}

extension FrontTrimmedArray: Hashable where Element: Hashable {
  @usableFromInline
  package func hash(into hasher: inout Hasher) {
    hasher.combine(count)
    for element in self { hasher.combine(element) }
  }
}

extension FrontTrimmedArray: Sendable where Element: Sendable {}

extension StateArchive {
  mutating func serialize<State: StateArchivable>(_ states: inout FrontTrimmedArray<State>, blank: @autoclosure () -> State) {
    var elements = states.elements
    serialize(&elements, blank: blank())
    if isReading { states = FrontTrimmedArray(elements) }
  }
}
