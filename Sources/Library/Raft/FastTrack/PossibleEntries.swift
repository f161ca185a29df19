/// The fast votes that the leader has counted in its term, by index (Fast Raft's `possibleEntries`; rule R4).
package struct PossibleEntries: Hashable, Sendable {
  /// The votes at one index.
  package struct Tally: Hashable, Sendable, AtIndex {
    package fileprivate(set) var index: LogIndex
    /// The votes in arrival order. Only a voter's first vote counts.
    package fileprivate(set) var votes: [Vote] = []
    /// One entry for each value that received a vote. The entry has no payload if none of those votes carried one (rule E2).
    package fileprivate(set) var values: [Entry] = []
    /// The ticks for which the index has been undecided. They are counted only for rule E7.1.
    fileprivate var age: Int = 0

    init(index: LogIndex, votersMax: Int = 0) {
      self.index = index
      votes.reserveCapacity(votersMax)
    }

    mutating func count(voter: NodeID, entry: Entry, digest: PayloadDigest, countsRepeats: Bool) -> VoteCount {
      var isKnown = false
      for position in values.indices where values[position].content == entry.content {
        isKnown = true
        if entry.lacksPayload && values[position].payloadDigest == entry.payloadDigest { continue }
        if !entry.content.isNone && !digest.matches(values[position], entry) { return .conflicting(values[position]) }
        if values[position].lacksPayload && !entry.lacksPayload { values[position] = entry }
      }
      for position in votes.indices where votes[position].voter == voter && !countsRepeats { return .repeated }
      votes.append(Vote(voter: voter, content: entry.content))
      if !isKnown { values.append(entry) }
      return .counted(isNewValue: !isKnown)
    }

    /// Returns the value that `voter` voted for, if any.
    package func vote(of voter: NodeID) -> ContentID? {
      for position in votes.indices where votes[position].voter == voter { return votes[position].content }
      return nil
    }

    /// Returns how many of `voters` voted for `content`, or for any value if it is nil.
    func voteCount(for content: ContentID? = nil, among voters: NodeIDSet) -> Int {
      var count = 0
      for position in votes.indices where voters.contains(votes[position].voter) {
        if content == nil || votes[position].content == content { count += 1 }
      }
      return count
    }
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

  private(set) var counted = FrontTrimmedArray<Tally>()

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

  /// Returns how many of `voters` voted for `content` at `index`, without copying the tally. If `content` is nil, counts votes for any
  /// value.
  func voteCount(at index: LogIndex, for content: ContentID? = nil, among voters: NodeIDSet) -> Int {
    counted.position(at: index).map { counted[$0].voteCount(for: content, among: voters) } ?? 0
  }

  /// Returns the value that `voter` voted for at `index`, if any.
  func vote(of voter: NodeID, at index: LogIndex) -> ContentID? {
    counted.position(at: index).flatMap { counted[$0].vote(of: voter) }
  }

  /// Whether this vote has already been counted. Duplicates are common, because votes are retransmitted (rule L4).
  func contains(_ content: ContentID, at index: LogIndex, of voter: NodeID) -> Bool { vote(of: voter, at: index) == content }

  /// Counts a vote.
  ///
  /// - Parameter votersMax: The approximate number of voters, used to reserve capacity.
  mutating func count(voter: NodeID, entry: Entry, votersMax: Int, digest: PayloadDigest, countsRepeats: Bool) -> VoteCount {
    let position = counted.position(of: entry.index)
    if position == counted.count || counted[position].index != entry.index {
      counted.insert(Tally(index: entry.index, votersMax: votersMax), at: position)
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

  mutating func serializeAges(through archive: inout some StateArchive) {
    for position in counted.indices { archive.serialize(natural: &counted[position].age) }
  }

  /// Discards the tallies up to `index`, which are no longer needed to decide or commit.
  mutating func forget(through index: LogIndex) {
    guard !counted.isEmpty, counted[0].index <= index else { return }
    counted.removeFirst(counted.position(of: index + 1))
  }
}

extension PossibleEntries: StateEncodable {
  package func encode(into encoder: inout StateEncoder) {
    encoder.encode(counted)
  }
}

extension PossibleEntries.Tally: StateEncodable {
  package func encode(into encoder: inout StateEncoder) {
    encoder.encode(index)
    encoder.encode(unordered: encoder.known(votes) { $0.voter })
    encoder.encode(unordered: values)
    if age > 0 && !encoder.omits(.clocks) { encoder.encode(age) }
  }
}

extension PossibleEntries.Vote: StateEncodable {
  package func encode(into encoder: inout StateEncoder) {
    encoder.encode(voter)
    encoder.encode(content)
  }
}

extension PossibleEntries: StateArchivable {
  package mutating func serialize(with archive: inout some StateArchive) {
    archive.serialize(&counted, blank: Tally(index: 0))
  }
}

extension PossibleEntries.Tally: StateArchivable {
  package mutating func serialize(with archive: inout some StateArchive) {
    archive.serialize(counter: &index)
    archive.serialize(&votes, blank: PossibleEntries.Vote(voter: noNode, content: .none))
    archive.serialize(&values)
  }
}

extension PossibleEntries.Vote: StateArchivable {
  package mutating func serialize(with archive: inout some StateArchive) {
    archive.serialize(&voter)
    archive.serialize(&content)
  }
}
