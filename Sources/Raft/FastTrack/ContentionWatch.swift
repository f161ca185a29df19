/// Tells a node whether others propose while it does. Then it *yields*: its proposals go through the leader, who puts them in a row, instead of
/// racing for an index that only one of them can have.
///
/// ```
/// own proposal on its way   ├───────────────┤             ├──────────┤        ├─────────┤
/// entries of others in the log        ×  ×                                              ×
/// quiet in a row            0               0             1          1  →fast 2         2
/// ```
///
/// A proposal was quiet if nobody else's entry came into the log from the moment it was made until it was known to be committed. So many quiet ones
/// in a row as ``caution`` says, one at first, let the next ones go fast. Each index lost doubles the caution, each quiet fast commit lowers it by one.
/// There is no clock in it, and nothing that safety rests on: who is misjudged loses time.
package struct ContentionWatch: Hashable, Sendable {
  /// A proposal that went through the leader.
  fileprivate struct Passed: Hashable, Sendable {
    /// How many entries of others had come before it was made.
    var strangersBefore: UInt64
    /// Where it stands in the log; 0 until it does.
    var index: LogIndex = 0
  }

  /// The highest ``caution``.
  private static let cautionMax = 64

  /// How many of the last proposals were quiet, in a row.
  package private(set) var quiet = 0
  /// How many have to be, before the next one goes fast.
  package private(set) var caution = 1
  /// How many entries of others have come into the log.
  private(set) var strangers: UInt64 = 0
  private var passed = FrontTrimmedArray<Passed>()
  /// How many of them stand in the log.
  private var placedCount = 0

  /// Nothing is known at first.
  package init() {}

  /// Whether a proposal may go fast.
  var isQuiet: Bool { quiet >= caution }

  /// How many proposals are on their way to the leader, who will put them behind its log.
  var unplacedCount: Int { passed.count - placedCount }

  /// Notes proposals that go through the leader. A few are enough to learn from.
  package mutating func pass(_ count: Int) {
    for _ in 0..<min(count, Self.cautionMax - passed.count) { passed.append(Passed(strangersBefore: strangers)) }
  }

  /// Notes an entry that a leader has appended. The leader gives what it was passed a name of its own, so which entry is this node's can only be
  /// told by the order.
  mutating func note(_ entry: Entry, of node: NodeID, leader: NodeID) {
    if entry.data.isEmpty || entry.kind.isConfChange { return }
    if entry.content.node == node {
      // What was passed on before it has not arrived.
      while unplacedCount > 0 { passed.remove(at: placedCount) }
    } else if entry.content.node == leader && unplacedCount > 0 {
      passed[placedCount].index = entry.index
      placedCount += 1
    } else {
      strangers += 1
    }
  }

  /// Notes up to where everything is committed.
  mutating func commit(through index: LogIndex) {
    while placedCount > 0 && passed[0].index <= index {
      judge(since: passed[0].strangersBefore)
      passed.removeFirst(1)
      placedCount -= 1
    }
  }

  /// Notes that a fast proposal got its index.
  package mutating func win(since strangersBefore: UInt64) {
    judge(since: strangersBefore)
    if quiet > 0 { caution = max(caution - 1, 1) }
  }

  /// Notes that a fast proposal lost its index.
  package mutating func lose() {
    quiet = 0
    caution = min(2 * caution, Self.cautionMax)
  }

  /// Forgets what was passed to a former leader.
  mutating func forgetPassed() {
    passed = FrontTrimmedArray()
    placedCount = 0
  }

  private mutating func judge(since strangersBefore: UInt64) {
    quiet = strangers == strangersBefore ? min(quiet + 1, Self.cautionMax) : 0
  }
}

extension ContentionWatch: StateEncodable {
  package func encode(into encoder: inout StateEncoder) {
    encoder.encode(quiet)
    encoder.encode(caution)
    encoder.encode(strangers)
    encoder.encode(placedCount)
    encoder.encode(passed.count)
    for position in passed.indices {
      encoder.encode(passed[position].strangersBefore)
      encoder.encode(passed[position].index)
    }
  }
}

extension ContentionWatch: StateArchivable {
  package mutating func pass(through archive: inout some StateArchive) {
    archive.pass(natural: &quiet)
    archive.pass(natural: &caution)
    archive.pass(counter: &strangers)
    archive.pass(&passed, blank: Passed(strangersBefore: 0))
    archive.pass(natural: &placedCount)
    if placedCount > passed.count { archive.refuse("\(placedCount) of \(passed.count) proposals have a place") }
  }
}

extension ContentionWatch.Passed: StateArchivable {
  package mutating func pass(through archive: inout some StateArchive) {
    archive.pass(counter: &strangersBefore)
    archive.pass(counter: &index)
  }
}
