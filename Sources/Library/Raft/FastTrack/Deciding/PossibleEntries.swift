/// The fast votes that the leader has counted in its term, by index (Fast Raft's `possibleEntries`; rule R4).
package struct PossibleEntries: Hashable, Sendable {
  /// The votes at one index.
  package struct Tally: Hashable, Sendable, AtIndex {
    package internal(set) var index: LogIndex
    /// The votes in arrival order. Only a voter's first vote counts.
    package internal(set) var votes = VoteList()
    /// One entry for each value that received a vote. The entry has no payload if none of those votes carried one (rule E2).
    package internal(set) var values = ValueList()
    /// The ticks for which the index has been undecided. They are counted only if votes expire (rule E7.1).
    var age: Int = 0

    init(index: LogIndex) { self.index = index }

    @inline(__always)
    mutating func count(voter: NodeID, entry: Entry, digest: PayloadDigest, countsRepeats: Bool) -> VoteCount {
      let position = values.position(of: entry.content)
      // A content ID must name one payload. If only its digest was known so far, keep the payload from this vote.
      if let position {
        let matches = entry.content.isNone || values.read(at: position) { digest.matches($0, entry) }
        if !matches { return .conflicting(values[position]) }
        if !entry.lacksPayload && values.read(at: position, { $0.lacksPayload }) { values[position] = entry }
      }
      if vote(of: voter) != nil && !countsRepeats { return .repeated }
      votes.append(Vote(voter: voter, content: entry.content))
      if position == nil { values.append(entry) }
      return .counted(isNewValue: position == nil)
    }

    /// Returns the value that `voter` voted for, if any.
    @inline(__always)
    package func vote(of voter: NodeID) -> ContentID? { votes.content(of: voter) }

    /// Returns how many of `voters` voted for `content`, or for any value if it is nil.
    @inline(__always)
    func voteCount(for content: ContentID? = nil, among voters: NodeIDSet) -> Int { votes.count(for: content, among: voters) }
  }

  /// A voter's statement that it holds a value at the tally's index.
  package struct Vote: Hashable, Sendable {
    package var voter: NodeID
    package var content: ContentID
  }

  /// The result of counting a vote.
  enum VoteCount {
    case counted(isNewValue: Bool)
    /// The voter has already voted at this index, and only its first vote counts.
    case repeated
    /// An earlier vote had the same content ID but a different payload. The associated value is that earlier vote's entry.
    case conflicting(Entry)
  }

  var counted = FrontTrimmedArray<Tally>()

  /// The tallies in index order. Indexes with no votes are omitted.
  package var tallies: [Tally] { counted.elements }

  /// The highest index with a vote, or 0.
  var lastIndex: LogIndex { counted.isEmpty ? 0 : counted[counted.count - 1].index }

  /// The lowest index above `index` with a vote.
  func firstIndex(above index: LogIndex) -> LogIndex? {
    let position = counted.position(of: index + 1)
    return position < counted.count ? counted[position].index : nil
  }

  package func tally(at index: LogIndex) -> Tally? { counted.position(at: index).map { counted[$0] } }

  /// The values that received votes at `index`.
  func values(at index: LogIndex) -> ValueList {
    guard let position = counted.position(at: index) else { return ValueList() }
    return counted[position].values
  }

  /// Returns how many of `voters` voted for `content` at `index`, without copying the tally. If `content` is nil, counts votes for any
  /// value.
  func voteCount(at index: LogIndex, for content: ContentID? = nil, among voters: NodeIDSet) -> Int {
    guard let position = counted.position(at: index) else { return 0 }
    return counted[position].voteCount(for: content, among: voters)
  }

  /// The number of votes at `index`, whoever cast them.
  func voteCount(at index: LogIndex) -> Int {
    guard let position = counted.position(at: index) else { return 0 }
    return counted[position].votes.count
  }

  /// Returns the value that `voter` voted for at `index`, if any.
  func vote(of voter: NodeID, at index: LogIndex) -> ContentID? {
    guard let position = counted.position(at: index) else { return nil }
    return counted[position].vote(of: voter)
  }

  /// Whether this vote has already been counted. Duplicates are common, because votes are retransmitted (rule L4).
  func contains(_ content: ContentID, at index: LogIndex, of voter: NodeID) -> Bool { vote(of: voter, at: index) == content }

  /// Whether a value at the entry's index has its content ID and its payload.
  func hasValue(matching entry: Entry, digest: PayloadDigest) -> Bool {
    guard let tally: Int = counted.position(at: entry.index), let value: Int = counted[tally].values.position(of: entry.content) else {
      return false
    }
    return counted[tally].values.read(at: value) { digest.matches($0, entry) }
  }

  /// Adds a vote for `entry` to the tally of its index. `countsRepeats` injects a bug for tests: a voter may then count twice.
  mutating func count(voter: NodeID, entry: Entry, digest: PayloadDigest, countsRepeats: Bool) -> VoteCount {
    let position = counted.position(of: entry.index)
    if position == counted.count || counted[position].index != entry.index {
      counted.insert(Tally(index: entry.index), at: position)
    }
    return counted[position].count(voter: voter, entry: entry, digest: digest, countsRepeats: countsRepeats)
  }

  /// Ages the tallies above `last` by one tick. Discards those that are `ticksMax` ticks old, and returns their indexes.
  mutating func age(above last: LogIndex, ticksMax: Int) -> [LogIndex] {
    var expired: [LogIndex] = []
    for position in counted.position(of: last + 1)..<counted.count {
      counted[position].age += 1
      if counted[position].age >= ticksMax { expired.append(counted[position].index) }
    }
    if !expired.isEmpty { counted.removeAll { $0.age >= ticksMax } }
    return expired
  }

  /// Discards the tallies up to `index`, which are no longer needed to decide or commit.
  mutating func forget(through index: LogIndex) {
    guard !counted.isEmpty, counted[0].index <= index else { return }
    counted.removeFirst(counted.position(of: index + 1))
  }
}
