/// A set of voters that decides by majority.
public struct MajorityConfig: Hashable, Sendable {
  /// The voters.
  public var voters: NodeIDSet

  /// Creates a configuration from a set of voters. An empty configuration wins every vote.
  public init(_ voters: NodeIDSet = []) { self.voters = voters }

  /// Creates a configuration from voters in any order.
  public init(_ voters: some Sequence<NodeID>) { self.voters = NodeIDSet(voters) }

  /// Whether there are no voters.
  public var isEmpty: Bool { voters.isEmpty }

  /// Returns the highest index acknowledged by a majority. With no voters it returns `LogIndex.max`, so that an empty half of a joint
  /// configuration has no effect.
  ///
  /// - Parameter acknowledged: Returns a voter's acknowledged index, or nil if unknown. Called once per voter, in ID order.
  ///
  /// Complexity: an allocation-free insertion sort for up to 128 voters, and O(n log n) for more.
  @inlinable
  package func committedIndex(of acknowledged: (NodeID) -> LogIndex?) -> LogIndex {
    let count = voters.count
    if count == 0 { return .max }
    if count > 128 { return voters.map { acknowledged($0) ?? 0 }.sorted()[count - QuorumSize.classic(voters: count)] }
    return withUnsafeTemporaryAllocation(of: LogIndex.self, capacity: count) { sorted in
      for length in 0..<count {
        let index = acknowledged(voters[length]) ?? 0
        var position = length
        while position > 0 && sorted[position - 1] > index {
          sorted.initializeElement(at: position, to: sorted[position - 1])
          position -= 1
        }
        sorted.initializeElement(at: position, to: index)
      }
      return sorted[count - QuorumSize.classic(voters: count)]
    }
  }

  /// Returns the result of a vote. With no voters the vote is won, so that an empty half of a joint configuration has no effect.
  ///
  /// - Parameter granted: Returns a voter's vote, or nil if it has not voted. Called once per voter, in ID order.
  @inlinable
  package func voteResult(of granted: (NodeID) -> Bool?) -> VoteResult {
    let count = voters.count
    if count == 0 { return .won }
    var grants = 0
    var missing = 0
    for position in 0..<count {
      switch granted(voters[position]) {
      case .some(true): grants += 1
      case .some(false): break
      case .none: missing += 1
      }
    }
    let quorum = QuorumSize.classic(voters: count)
    if grants >= quorum { return .won }
    return grants + missing >= quorum ? .pending : .lost
  }
}

extension MajorityConfig: CustomStringConvertible {
  /// The voters in parentheses: `(1 2 3)`.
  public var description: String { voters.description }

  /// Returns a text chart of the voters' acknowledged indexes. The length of each bar is the number of voters with a lower index.
  package func describe(_ acknowledged: (NodeID) -> LogIndex?) -> String {
    if isEmpty { return "<empty majority quorum>" }
    let indexes = voters.map { (id: $0, index: acknowledged($0)) }
    let ascending = indexes.map { $0.index ?? 0 }.sorted()
    var text = String(repeating: " ", count: voters.count) + "    idx\n"
    for (id, index) in indexes {
      let bar = countBelow(index ?? 0, in: ascending)
      let head =
        index == nil
        ? "?" + String(repeating: " ", count: voters.count)
        : String(repeating: "x", count: bar) + ">" + String(repeating: " ", count: voters.count - bar)
      let digits = String(index ?? 0)
      text += head + " " + String(repeating: " ", count: max(0, 5 - digits.count)) + digits + "    (id=\(id.hexadecimalName))\n"
    }
    return text
  }

  private func countBelow(_ index: LogIndex, in ascending: [LogIndex]) -> Int {
    var (low, high) = (0, ascending.count)
    while low < high {
      let middle = (low + high) / 2
      if ascending[middle] < index { low = middle + 1 } else { high = middle }
    }
    return low
  }
}
