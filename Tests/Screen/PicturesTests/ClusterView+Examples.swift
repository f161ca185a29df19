import ClusterView
import Raft

// Views that are written by hand, so that these tests need no simulator.
extension ClusterView {
  /// S1 leads.
  static func cluster(nodeCount: NodeID) -> ClusterView {
    var view = ClusterView()
    view.term = 1
    view.nodes = (1...nodeCount).map { NodeView(id: $0, name: "S\($0)", role: $0 == 1 ? .leader : .follower, term: 1) }
    return view
  }

  /// S1 and S2 are cut off from the other three.
  static var partitioned: ClusterView {
    var view = cluster(nodeCount: 5)
    view.network.sides = [NetworkView.Side(nodes: [1, 2], hasQuorum: false), NetworkView.Side(nodes: [3, 4, 5], hasQuorum: true)]
    return view
  }
}
