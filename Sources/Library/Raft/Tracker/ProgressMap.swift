/// The progress of each member, sorted by node ID.
///
/// It uses parallel arrays, so that a lookup scans only a few IDs and a progress record is mutated in place without copying its in-flight
/// window.
public struct ProgressMap: Hashable, Sendable {
  /// The members' IDs in ascending order.
  public private(set) var ids: [NodeID] = []
  private var values: [PeerProgress] = []

  /// Creates an empty map.
  public init() {}

  /// The number of members.
  public var count: Int { ids.count }

  /// The positions of the members, for ``subscript(at:)``.
  package var indices: Range<Int> { 0..<ids.count }

  /// Returns the position of a node, or nil if it is not a member. Membership changes invalidate positions.
  package func position(of id: NodeID) -> Int? { ids.sortedPosition(of: id) }

  /// Accesses the progress at a position without copying it.
  package subscript(at position: Int) -> PeerProgress {
    _read { yield values[position] }
    _modify { yield &values[position] }
  }

  /// Whether appends to a member are paused; see ``PeerProgress/isPaused``.
  func isPaused(at position: Int) -> Bool { values[position].state == .snapshot || values[position].messageAppendFlowPaused }

  /// Whether a member's in-flight window is full, so that it only receives empty appends.
  package func isThrottled(at position: Int) -> Bool { values[position].state == .replicate && values[position].inflights.isFull }

  /// Whether the next entry for a member has been sent to it before; see ``PeerProgress/resendThrough``.
  func isResending(at position: Int) -> Bool { values[position].next <= values[position].resendThrough }

  func inflightCount(at position: Int) -> Int { values[position].inflights.count }

  func match(at position: Int) -> LogIndex { values[position].match }

  /// Whether `node` is known to have persisted the leader's log up to `index`. False for non-members.
  @inline(__always)
  package func hasMatched(_ index: LogIndex, _ node: NodeID) -> Bool { position(of: node).map { match(at: $0) >= index } ?? false }

  func next(at position: Int) -> LogIndex { values[position].next }

  /// Returns the highest index matched by at least `quorum` voters.
  ///
  /// Complexity: quadratic, which beats sorting for a few members and avoids copying.
  func indexMatched(byAtLeast quorum: Int) -> LogIndex {
    var best: LogIndex = 0
    for position in values.indices where values[position].match > best && !values[position].isLearner {
      let index = values[position].match
      if countMatching(beyond: index - 1) >= quorum { best = index }
    }
    return best
  }

  /// Returns the number of members, excluding learners, whose match index exceeds `index`. Unless the configuration is joint, the members
  /// that are not learners are exactly the voters.
  func countMatching(beyond index: LogIndex) -> Int {
    var count = 0
    for position in values.indices where values[position].match > index && !values[position].isLearner { count += 1 }
    return count
  }

  /// A copy of a node's progress, or nil if it is not a member.
  public subscript(id: NodeID) -> PeerProgress? {
    guard let position = position(of: id) else { return nil }
    return values[position]
  }

  /// Mutates a node's progress in place.
  ///
  /// - Returns: The result of `change`, or nil if the node is not a member.
  @discardableResult
  package mutating func withProgress<Result>(_ id: NodeID, _ change: (inout PeerProgress) -> Result) -> Result? {
    guard let position = position(of: id) else { return nil }
    return change(&values[position])
  }

  /// Adds a member, or replaces its progress.
  package mutating func set(_ id: NodeID, _ progress: PeerProgress) {
    let position = ids.firstIndex { $0 >= id } ?? ids.endIndex
    if position < ids.endIndex && ids[position] == id {
      values[position] = progress
    } else {
      ids.insert(id, at: position)
      values.insert(progress, at: position)
    }
  }

  /// Removes a member, if present.
  package mutating func remove(_ id: NodeID) {
    guard let position = position(of: id) else { return }
    ids.remove(at: position)
    values.remove(at: position)
  }

  /// Each member with its progress, sorted by ID.
  public var pairs: [(id: NodeID, progress: PeerProgress)] { zip(ids, values).map { ($0, $1) } }
}

extension ProgressMap: CustomStringConvertible {
  /// One newline-terminated line per member, sorted by ID, such as `1: StateProbe match=0 next=1`.
  public var description: String {
    pairs.reduce(into: "") { $0 += "\($1.id): \($1.progress)\n" }
  }
}

extension ProgressMap: StateEncodable {
  package func encode(into encoder: inout StateEncoder) {
    if let peer = encoder.aliases?.peer { return encoder.encode(self[peer]) }
    encoder.encode(ids)
    encoder.encode(values)
  }
}

extension ProgressMap {
  /// Saves or restores the progress of all members.
  mutating func serialize(with archive: inout some StateArchive, emptyInflights: Inflights) {
    archive.serialize(&ids)
    archive.serialize(&values, blank: PeerProgress(next: 0, inflights: emptyInflights))
    if ids.count != values.count || ids != NodeIDSet(ids).ids { archive.refuse("the progress map is not sorted by node id") }
  }
}
