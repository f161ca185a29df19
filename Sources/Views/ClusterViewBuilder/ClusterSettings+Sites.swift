import Raft
import Simulation

extension ClusterSettings {
  /// The name of a node's site. A node that joins later has none.
  package func siteName(of node: NodeID) -> String? { siteNames.indices.contains(Int(node) - 1) ? siteNames[Int(node) - 1] : nil }
}
