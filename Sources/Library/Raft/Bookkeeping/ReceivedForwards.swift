/// The numbers of the forwarded proposals that a node has accepted (rule D4), by which it recognizes one that the network repeats.
///
/// A proposer's numbers are consecutive until it restarts, so they form few ranges. Each lost proposal leaves a gap. When there are too
/// many, the oldest gap is closed, and a proposal that arrives that late counts as lost.
struct ReceivedForwards: Sendable {
  private struct Proposer: Sendable {
    let id: NodeID
    /// Disjoint, and oldest first.
    var ranges: [Range<UInt64>] = []
  }

  static let rangesMax: Int = 64
  static let proposersMax: Int = 256
  /// Numbers that are further apart come from different runs of the proposer, which may still use the numbers between them.
  private static let gapMax: UInt64 = 1 << 32

  private var proposers: [Proposer] = []

  func containsAny(of numbers: Range<UInt64>, from id: NodeID) -> Bool {
    guard let position: Int = position(of: id) else { return false }
    return proposers[position].ranges.contains { $0.overlaps(numbers) }
  }

  mutating func add(_ numbers: Range<UInt64>, from id: NodeID) {
    guard let position: Int = position(of: id) else {
      if proposers.count == Self.proposersMax { proposers.removeFirst() }
      proposers.append(Proposer(id: id, ranges: [numbers]))
      return
    }
    Self.add(numbers, to: &proposers[position].ranges)
  }

  mutating func forget(where isForgotten: (NodeID) -> Bool) { proposers.removeAll { isForgotten($0.id) } }

  private func position(of id: NodeID) -> Int? { proposers.indices.first { proposers[$0].id == id } }

  /// Extends the range that ends just before `numbers`, or starts a new one.
  private static func add(_ numbers: Range<UInt64>, to ranges: inout [Range<UInt64>]) {
    if let previous: Int = ranges.lastIndex(where: { $0.upperBound == numbers.lowerBound }) {
      ranges[previous] = ranges[previous].lowerBound..<numbers.upperBound
      return
    }
    ranges.append(numbers)
    if ranges.count > rangesMax { closeOldestGap(in: &ranges) }
  }

  /// Bounds memory by joining the oldest range to the nearest one, so that the proposal numbers between them count as received. If none is
  /// near enough to be from the same run of the proposer, the oldest range is forgotten.
  private static func closeOldestGap(in ranges: inout [Range<UInt64>]) {
    let oldest: Range<UInt64> = ranges.removeFirst()
    let gaps: [UInt64] = ranges.map { max($0.lowerBound, oldest.lowerBound) - min($0.upperBound, oldest.upperBound) }
    guard let gap: UInt64 = gaps.min(), gap <= gapMax, let nearest: Int = gaps.firstIndex(of: gap) else { return }
    ranges[nearest] = min(ranges[nearest].lowerBound, oldest.lowerBound)..<max(ranges[nearest].upperBound, oldest.upperBound)
  }
}

extension Message {
  /// The proposer's numbers for the entries of a forwarded proposal. Nil if it has none, as a proposal of etcd/raft.
  var proposalNumbers: Range<UInt64>? {
    guard let first: UInt64 = proposalNumber, first < numberMax, !entries.isEmpty else { return nil }
    return first..<first + UInt64(entries.count)
  }
}
