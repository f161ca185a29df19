import Raft

/// Which rows the lanes of a diagram stand in.
struct DiagramLanes: Hashable, Sendable {
  /// The nodes whose lanes have room, from the top.
  let nodes: [NodeID]
  /// The row of the first lane; above it there is one for the axis when it is not 0.
  let top: Int
  /// The rows from one lane to the next.
  let step: Int

  private let all: [NodeID]

  init(_ all: [NodeID], height: Int, selected: NodeID?) {
    self.all = all
    // Lanes without a row between them are hard to read, but better than a node that is missing. Else those around the one that counts.
    let room = all.count <= height ? all.count : max((height + 1) / 2, 1)
    let center = selected.flatMap { all.firstIndex(of: $0) } ?? 0
    let first = max(0, min(center - room / 2, all.count - room))
    nodes = Array(all.dropFirst(first).prefix(room))
    let gaps = max(nodes.count - 1, 1)
    step = max(min((height - 2) / gaps, 10), 2 * gaps < height ? 2 : 1)
    top = gaps * step + 2 <= height ? 1 : 0
  }

  /// Whether there is at most one row between lanes.
  var isTight: Bool { step < 3 }

  /// The rows that lanes stand in.
  var rules: Set<Int> { Set(nodes.indices.map { top + $0 * step }) }

  /// The row of a node's lane; nil when there is no room for it.
  func row(of node: NodeID) -> Int? { nodes.firstIndex(of: node).map { top + $0 * step } }

  /// The row where a node's lane would be, with room or without.
  func virtualRow(of node: NodeID) -> Int {
    let first = nodes.first.flatMap { all.firstIndex(of: $0) } ?? 0
    return top + (position(of: node) - first) * step
  }

  /// A node's place among all.
  func position(of node: NodeID) -> Int { all.firstIndex(of: node) ?? 0 }
}
