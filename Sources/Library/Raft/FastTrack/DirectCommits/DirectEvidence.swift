/// The acknowledgements and votes that voters have copied to a proposing follower in its current term. From them it can tell that its entry
/// is committed before the leader says so (rule E6.3).
package struct DirectEvidence: Hashable, Sendable {
  struct Acknowledgement: Hashable, Sendable {
    var node: NodeID
    var index: LogIndex
  }

  /// The highest index that this node may commit directly. Its log matches the leader's up to there.
  package internal(set) var released: LogIndex = 0
  /// The votes for this node's own proposals.
  package internal(set) var votes = PossibleEntries()
  /// Each node's highest acknowledgement, sorted by node.
  var acknowledgements: [Acknowledgement] = []

  package init() {}

  @inline(__always)
  var isEmpty: Bool { released == 0 && acknowledgements.isEmpty && votes.runs.isEmpty }

  /// The highest index that `node` has acknowledged, or 0.
  package func acknowledged(by node: NodeID) -> LogIndex { acknowledgements.first { $0.node == node }?.index ?? 0 }

  /// Records that `node` has the leader's log up to `index`.
  mutating func acknowledge(_ index: LogIndex, by node: NodeID) {
    let position: Int = acknowledgements.firstIndex { $0.node >= node } ?? acknowledgements.count
    if position < acknowledgements.count && acknowledgements[position].node == node {
      acknowledgements[position].index = max(acknowledgements[position].index, index)
    } else {
      acknowledgements.insert(Acknowledgement(node: node, index: index), at: position)
    }
  }

  /// Drops everything that concerns only committed indexes.
  mutating func forget(through index: LogIndex) {
    if released <= index { released = 0 }
    votes.forget(through: index)
    if acknowledgements.contains(where: { $0.index <= index }) { acknowledgements.removeAll { $0.index <= index } }
  }
}
