import Raft

/// The node that keys act on.
struct Selection: Sendable {
  var node: NodeID
  /// Whether the user has chosen it, in a lesson on this page. Until then, a stage does not show it.
  var isChosen: Bool = false

  mutating func move(by steps: Int, among nodes: [NodeID]) {
    isChosen = true
    let position = (nodes.firstIndex(of: node) ?? 0) + steps
    if !nodes.isEmpty { node = nodes[min(max(position, 0), nodes.count - 1)] }
  }

  mutating func revalidate(among nodes: [NodeID]) {
    if !nodes.contains(node) { node = nodes.first ?? 1 }
  }
}
