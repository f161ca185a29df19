/// The votes at consecutive indexes that have all been voted on alike, as the indexes of a batch usually are.
///
/// ```
/// index    5   6   7   8
/// value 0  a   b   c   d     voters S1, S3, S4
/// value 1  w   x   y   z     voter  S5
/// ```
package struct VoteRun: Sendable, AtIndex {
  /// One of the rival values at each index. It shares the entries of the message that first voted for them.
  struct Values: Sendable {
    let entries: [Entry]
    /// An index minus its position in `entries`.
    let offset: Int

    init(_ entries: [Entry], from start: Int) {
      self.entries = entries
      offset = Int(truncatingIfNeeded: entries[start].index) &- start
    }

    @inline(__always)
    func position(of index: LogIndex) -> Int { Int(truncatingIfNeeded: index) &- offset }

    @inline(__always)
    func content(at index: LogIndex) -> ContentID { entries[position(of: index)].content }

    subscript(index: LogIndex) -> Entry { entries[position(of: index)] }
  }

  var first: LogIndex
  var last: LogIndex
  var votes = VoteList()
  /// The ticks for which the indexes have been undecided. They are counted only if votes expire (rule E7.1).
  var age: Int = 0
  /// The values that got the first vote. Their entries have no payloads if no vote carried them (rule E2).
  private var earliest: Values
  private var rivals: [Values] = []

  /// Creates a run without votes, for the entries at `positions`.
  @inline(__always)
  init(_ entries: [Entry], at positions: Range<Int>) {
    first = entries[positions.lowerBound].index
    last = first + LogIndex(positions.count - 1)
    earliest = Values(entries, from: positions.lowerBound)
  }

  /// Runs are looked up by their last index.
  @inline(__always)
  var index: LogIndex { last }

  var valueCount: Int { 1 + rivals.count }

  subscript(value: Int) -> Values {
    @inline(__always) get { value == 0 ? earliest : rivals[value - 1] }
    set {
      if value == 0 { earliest = newValue } else { rivals[value - 1] = newValue }
    }
  }

  mutating func addRival(_ values: Values) { rivals.append(values) }

  /// Which of the rival values has this content ID at `index`, if any.
  @inline(__always)
  func value(of content: ContentID, at index: LogIndex) -> Int? {
    if earliest.content(at: index) == content { return 0 }
    return rivals.isEmpty ? nil : rivals.firstIndex { $0.content(at: index) == content }.map { $0 + 1 }
  }

  /// Returns the end of the leading `positions` whose entries are the rival `value` at their indexes, by content ID and, unless `digest`
  /// is nil, by payload.
  @inline(__always)
  func endOfMatches(for value: Int, in entries: [Entry], at positions: Range<Int>, digest: PayloadDigest?) -> Int {
    let known: Values = self[value]
    let shift: Int = known.position(of: entries[positions.lowerBound].index) - positions.lowerBound
    for position in positions {
      guard known.entries[position + shift].content == entries[position].content else { return position }
      guard let digest, !entries[position].content.isNone else { continue }
      guard digest.matches(known.entries[position + shift], entries[position]) else { return position }
    }
    return positions.upperBound
  }

  /// Returns the end of the leading `positions` whose entries are none of the rival values.
  func endOfNewValues(in entries: [Entry], at positions: Range<Int>) -> Int {
    positions.first { value(of: entries[$0].content, at: entries[$0].index) != nil } ?? positions.upperBound
  }
}

extension [Entry] {
  /// Returns the end of the *run* that begins at `start`: the entries for consecutive indexes up to `last` that come from one proposer,
  /// and are alike in whether they have payloads. A moved entry ends a run.
  @inline(__always)
  func endOfRun(from start: Int, through last: LogIndex) -> Int {
    let proposer: NodeID = self[start].content.node
    let lacksPayload: Bool = self[start].lacksPayload
    var index: LogIndex = self[start].index
    var end: Int = start + 1
    while end < count && index < last {
      index += 1
      let isAlike: Bool = self[end].content.node == proposer && self[end].lacksPayload == lacksPayload
      guard self[end].index == index, isAlike, !self[end].content.isMoved else { break }
      end += 1
    }
    return end
  }
}
