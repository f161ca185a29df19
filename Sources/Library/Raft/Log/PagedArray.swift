/// An array stored in copy-on-write pages. A mutation copies one page rather than the whole array, so a thousand successive versions of a
/// long log use little more memory than one.
///
/// ```
/// pages    [ 64 elements ] [ 64 elements ] [ 17 elements ]
/// a copy   ──── shared ─── ──── shared ─── copied on write
/// ```
@usableFromInline
package struct PagedArray<Element> {
  @inlinable static var pageShift: Int { 6 }
  @inlinable static var pageMask: Int { (1 << pageShift) - 1 }

  @usableFromInline var pages: [[Element]] = []
  /// The number of elements removed from the start of the first page.
  @usableFromInline var skipped = 0
  @usableFromInline package internal(set) var count = 0

  @inlinable package init() {}

  package init(_ elements: some Sequence<Element>) {
    for element in elements { append(element) }
  }

  /// Appends an element. Complexity: constant, or linear in the page size if the last page is shared.
  @inlinable
  package mutating func append(_ element: consuming Element) {
    let position = skipped + count
    if position & Self.pageMask == 0 {
      pages.append([])
      // An array that has filled one page is likely to fill the next.
      if position > 0 { pages[position >> Self.pageShift].reserveCapacity(Self.pageMask + 1) }
    }
    pages[position >> Self.pageShift].append(element)
    count += 1
  }

  package mutating func append(contentsOf elements: ArraySlice<Element>) {
    var start = elements.startIndex
    while start < elements.endIndex {
      let position = skipped + count
      let end = Swift.min(start + Self.pageMask + 1 - (position & Self.pageMask), elements.endIndex)
      if position & Self.pageMask == 0 { pages.append([]) }
      pages[position >> Self.pageShift].append(contentsOf: elements[start..<end])
      (count, start) = (count + end - start, end)
    }
  }

  /// Keeps only the first `newCount` elements.
  package mutating func truncate(to newCount: Int) {
    guard newCount < count else { return }
    count = newCount
    let end = skipped + newCount
    let pageCount = (end + Self.pageMask) >> Self.pageShift
    pages.removeSubrange(pageCount...)
    if end & Self.pageMask != 0 { pages[pageCount - 1].removeSubrange((end & Self.pageMask)...) }
  }

  /// Removes elements from the front. They stay in memory until their whole page has been removed.
  package mutating func removeFirst(_ number: Int) {
    precondition(number <= count, "cannot remove more elements than exist")
    count -= number
    skipped += number
    pages.removeSubrange(..<Swift.min(skipped >> Self.pageShift, pages.count))
    skipped &= Self.pageMask
  }

  /// Copies a range of elements into an array. Complexity: linear in the length of the range.
  package func elements(in range: Range<Int>) -> [Element] {
    // Handle a single entry directly, because that is the common case when proposals are not batched.
    if range.count == 1 { return [self[range.lowerBound]] }
    var result: [Element] = []
    result.reserveCapacity(range.count)
    var position = skipped + range.lowerBound
    let end = skipped + range.upperBound
    while position < end {
      let first = position & Self.pageMask
      let last = Swift.min(first + end - position, Self.pageMask + 1)
      result.append(contentsOf: pages[position >> Self.pageShift][first..<last])
      position += last - first
    }
    return result
  }
}

extension PagedArray: RandomAccessCollection, MutableCollection {
  @inlinable package var startIndex: Int { 0 }
  @inlinable package var endIndex: Int { count }

  @inlinable
  package subscript(position: Int) -> Element {
    _read {
      let place = skipped + position
      yield pages[place >> Self.pageShift][place & Self.pageMask]
    }
    _modify {
      let place = skipped + position
      yield &pages[place >> Self.pageShift][place & Self.pageMask]
    }
  }
}

extension PagedArray: Sendable where Element: Sendable {}

extension PagedArray: Equatable where Element: Equatable {
  @usableFromInline
  package static func == (left: Self, right: Self) -> Bool { left.count == right.count && left.elementsEqual(right) }

  /// The number of equal elements at the start of both arrays. A page that they share takes constant time.
  package func commonPrefixCount(with other: Self) -> Int {
    let limit = Swift.min(count, other.count)
    var sameCount = 0
    if skipped == other.skipped {
      let samePageCount = zip(pages, other.pages).prefix { $0 == $1 }.count
      sameCount = Swift.min(Swift.max((samePageCount << Self.pageShift) - skipped, 0), limit)
    }
    while sameCount < limit && self[sameCount] == other[sameCount] { sameCount += 1 }
    return sameCount
  }
}

extension PagedArray: Hashable where Element: Hashable {
  @usableFromInline
  package func hash(into hasher: inout Hasher) {
    hasher.combine(count)
    for element in self { hasher.combine(element) }
  }
}
