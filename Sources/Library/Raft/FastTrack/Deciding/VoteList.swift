/// Who has voted for which value, in arrival order. A value is named by its position among the rivals.
///
/// Nearly always there are a few votes for the first value. The list holds that much without allocating.
package struct VoteList: Sendable {
  struct Ballot: Sendable {
    var voter: NodeID
    var value: Int
  }

  private typealias InlineVoters = SIMD8<UInt64>

  /// The voters of the first votes, as long as those are for the first value.
  private var agreeing = InlineVoters()
  private var agreeingCount: Int = 0
  private var later: [Ballot] = []

  package init() {}

  @inline(__always)
  var count: Int { agreeingCount + later.count }

  subscript(position: Int) -> Ballot {
    position < agreeingCount ? Ballot(voter: NodeID(agreeing[position]), value: 0) : later[position - agreeingCount]
  }

  /// Returns the value that `voter` voted for first, if any.
  @inline(__always)
  func value(of voter: NodeID) -> Int? {
    for lane in 0..<agreeingCount where agreeing[lane] == voter.value { return 0 }
    return later.isEmpty ? nil : later.first { $0.voter == voter }?.value
  }

  /// Returns how many of `voters` voted for `value`, or for any value if it is nil.
  @inline(__always)
  func count(for value: Int?, among voters: NodeIDSet) -> Int {
    var count: Int = 0
    if value == nil || value == 0 {
      for lane in 0..<agreeingCount where voters.contains(NodeID(agreeing[lane])) { count += 1 }
    }
    for ballot in later where voters.contains(ballot.voter) && (value == nil || ballot.value == value) { count += 1 }
    return count
  }

  @inline(__always)
  mutating func append(_ voter: NodeID, for value: Int) {
    let fitsInline: Bool = later.isEmpty && value == 0 && agreeingCount < InlineVoters.scalarCount
    guard fitsInline else { return later.append(Ballot(voter: voter, value: value)) }
    agreeing[agreeingCount] = voter.value
    agreeingCount += 1
  }
}
