/// The indexes of the self-approved entries that are *fresh* (rule E5): the node received their proposals recently, and in its current term.
/// Freshness is not persisted, and is tracked only with `ProtocolRules.boundsProposals`.
package struct FreshSlots: Hashable, Sendable {
  fileprivate struct Mark: Hashable, Sendable, AtIndex {
    var index: LogIndex
    var ticksLeft: Int
  }

  private var marks: FrontTrimmedArray<Mark> = FrontTrimmedArray()

  package init() {}

  var count: Int { marks.count }

  /// The lowest fresh index, if any.
  var firstIndex: LogIndex? { marks.isEmpty ? nil : marks[0].index }

  /// The highest fresh index, or 0.
  var lastIndex: LogIndex { marks.isEmpty ? 0 : marks[marks.count - 1].index }

  func contains(_ index: LogIndex) -> Bool { marks.position(at: index) != nil }

  /// The last of the consecutive fresh indexes that begin at `first`.
  func endOfRun(from first: LogIndex) -> LogIndex {
    var last: LogIndex = first
    while contains(last + 1) { last += 1 }
    return last
  }

  /// Returns the fresh indexes in `first...last`, preceded by the lowest `lowerCount` fresh indexes below that range. Returns nothing if
  /// the range has no fresh index.
  func indexes(from first: LogIndex, through last: LogIndex, lowerCount: Int) -> [LogIndex] {
    let (start, end): (Int, Int) = (marks.position(of: first), marks.position(of: last + 1))
    guard start < end else { return [] }
    return (0..<min(start, lowerCount)).map { marks[$0].index } + (start..<end).map { marks[$0].index }
  }

  /// Makes an index fresh for the next `ticks` ticks.
  package mutating func refresh(_ index: LogIndex, ticks: Int) {
    if index > lastIndex { return marks.append(Mark(index: index, ticksLeft: ticks)) }
    let position: Int = marks.position(of: index)
    if position < marks.count && marks[position].index == index {
      marks[position].ticksLeft = ticks
    } else {
      marks.insert(Mark(index: index, ticksLeft: ticks), at: position)
    }
  }

  /// Ages the marks by one tick. A slot whose time is up becomes stale, and the node no longer votes for it.
  mutating func tick() {
    if marks.isEmpty { return }
    for position in marks.indices { marks[position].ticksLeft -= 1 }
    marks.removeAll { $0.ticksLeft <= 0 }
  }

  mutating func remove(_ index: LogIndex) {
    if let position: Int = marks.position(at: index) { marks.remove(at: position) }
  }

  mutating func remove(through index: LogIndex) {
    if !marks.isEmpty { marks.removeFirst(marks.position(of: index + 1)) }
  }
}

extension FreshSlots: StateEncodable {
  package func encode(into encoder: inout StateEncoder) {
    encoder.encode(marks.count)
    for mark in marks {
      encoder.encode(mark.index)
      if !encoder.omits(.clocks) { encoder.encode(mark.ticksLeft) }
    }
  }
}

extension FreshSlots: StateArchivable {
  package mutating func serialize(with archive: inout some StateArchive) {
    archive.serialize(&marks, blank: Mark(index: 0, ticksLeft: 0))
  }
}

extension FreshSlots.Mark: StateArchivable {
  mutating func serialize(with archive: inout some StateArchive) {
    archive.serialize(counter: &index)
    archive.serialize(natural: &ticksLeft)
  }
}

extension FreshSlots {
  /// Checks that the indexes ascend, and that `isFilled` is true for each.
  func checkInvariants(isFilled: (LogIndex) -> Bool) throws(BrokenInvariant) {
    if marks.count == 0 { return }
    var previous: LogIndex = 0
    for mark in marks {
      try invariant(mark.index > previous, "the fresh index \(mark.index) follows \(previous)")
      try invariant(isFilled(mark.index), "index \(mark.index) is fresh, but its slot is empty")
      previous = mark.index
    }
  }
}
