// A tally is made for every fast proposal, and nearly always has a few votes for one value. These lists hold that much without allocating.

/// The votes of a tally, in arrival order.
package struct VoteList: Hashable, Sendable, RandomAccessCollection {
  private typealias InlineVoters = SIMD8<UInt64>

  /// The value of the first vote.
  private var agreed: ContentID = .none
  /// The voters of the first votes, as long as those are for `agreed`.
  private var agreeing = InlineVoters()
  private var agreeingCount: Int = 0
  private var later: [PossibleEntries.Vote] = []

  package init() {}

  init(_ votes: [PossibleEntries.Vote]) {
    for vote in votes { append(vote) }
  }

  package var startIndex: Int { 0 }
  package var endIndex: Int { agreeingCount + later.count }

  package subscript(position: Int) -> PossibleEntries.Vote {
    guard position < agreeingCount else { return later[position - agreeingCount] }
    return PossibleEntries.Vote(voter: NodeID(agreeing[position]), content: agreed)
  }

  /// Returns the value that `voter` voted for first, if any.
  @inline(__always)
  func content(of voter: NodeID) -> ContentID? {
    for lane in 0..<agreeingCount where agreeing[lane] == voter.value { return agreed }
    return later.isEmpty ? nil : later.first { $0.voter == voter }?.content
  }

  /// Returns how many of `voters` voted for `content`, or for any value if it is nil.
  @inline(__always)
  func count(for content: ContentID?, among voters: NodeIDSet) -> Int {
    var count = 0
    if content == nil || content == agreed {
      for lane in 0..<agreeingCount where voters.contains(NodeID(agreeing[lane])) { count += 1 }
    }
    for vote in later where voters.contains(vote.voter) && (content == nil || vote.content == content) { count += 1 }
    return count
  }

  @inline(__always)
  mutating func append(_ vote: PossibleEntries.Vote) {
    if agreeingCount == 0 { agreed = vote.content }
    guard later.isEmpty, vote.content == agreed, agreeingCount < InlineVoters.scalarCount else { return later.append(vote) }
    agreeing[agreeingCount] = vote.voter.value
    agreeingCount += 1
  }
}

/// The values of a tally, in the order of their first votes.
package struct ValueList: Hashable, Sendable, RandomAccessCollection {
  /// The first value, or a blank entry if there is none.
  private var head = Entry()
  private var rest: [Entry] = []
  package private(set) var endIndex: Int = 0

  package init() {}

  init(_ values: [Entry]) {
    for value in values { append(value) }
  }

  package var startIndex: Int { 0 }

  package subscript(position: Int) -> Entry {
    @inline(__always) get { position == 0 ? head : rest[position - 1] }
    set {
      if position == 0 { head = newValue } else { rest[position - 1] = newValue }
    }
  }

  /// Reads part of the value at `position` without copying the value.
  @inline(__always)
  func read<Part>(at position: Int, _ part: (Entry) -> Part) -> Part { position == 0 ? part(head) : part(rest[position - 1]) }

  /// The position of the value with this content ID, if there is one.
  @inline(__always)
  func position(of content: ContentID) -> Int? {
    for position in indices where read(at: position, { $0.content == content }) { return position }
    return nil
  }

  /// Whether only the digest of some value is known (rule E2).
  @inline(__always)
  var lacksPayloads: Bool { head.lacksPayload || rest.contains { $0.lacksPayload } }

  @inline(__always)
  mutating func append(_ value: consuming Entry) {
    if endIndex == 0 { head = value } else { rest.append(value) }
    endIndex += 1
  }
}
