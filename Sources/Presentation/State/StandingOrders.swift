import Raft
import RaftRecording
import RaftSimulation

/// The orders of this screen that still hold at real nodes, and that nothing else shows: a node that is paused only says nothing.
struct StandingOrders: Hashable, Sendable {
  private var paused: Set<NodeID> = []
  private var stalled: Set<NodeID> = []
  private var held: Set<Link> = []

  /// Takes note of an order that the nodes have taken.
  mutating func note(_ order: ClusterOrder) {
    switch order {
    case .node(let node, .pause): paused.insert(node)
    case .node(let node, .resume): paused.remove(node)
    case .node(let node, .stall(true)): stalled.insert(node)
    case .node(let node, .stall(false)): stalled.remove(node)
    case .node(let node, .crash), .node(let node, .restart):
      paused.remove(node)
      stalled.remove(node)
    case .links(let directions, .hold(let isHeld)):
      let links = directions.map { Link(from: $0.from, to: $0.to) }
      if isHeld { held.formUnion(links) } else { held.subtract(links) }
    case .heal: held = []
    case .node, .links: break
    }
  }

  /// Each in a few words, such as `S3 paused`.
  var words: [String] {
    paused.sorted().map { "\(nodeName($0)) paused" } + stalled.sorted().map { "\(nodeName($0)) stalled" }
      + held.sorted().map { "\($0) held" }
  }
}
