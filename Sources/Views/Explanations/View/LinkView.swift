import Raft
import Runs
import Simulation

/// The network's faults and the nodes that are down.
package struct LinkView: Hashable, Sendable {
  /// The directed links that are cut, sorted.
  package var cutLinks: [Link]
  /// The nodes that are down, sorted by ID.
  package var downNodes: [NodeID]

  /// Other faults, sorted by link: message loss, blocked message types and custom latency.
  package var impairments: [LinkImpairment]

  init(_ cluster: Cluster, names: MessageNames) {
    cutLinks = cluster.network.cutLinks
    downNodes = cluster.nodes.filter { !$0.isAlive }.map { $0.id }
    let ids: [NodeID] = cluster.network.isImpaired || !cluster.network.blocked.isEmpty ? cluster.nodes.map { $0.id } : []
    let links: [Link] = ids.flatMap { from in ids.map { to in Link(from: from, to: to) } }
    impairments = links.compactMap { LinkImpairment($0, in: cluster, names: names) }
  }

  /// Whether the link is cut in this direction.
  package func isCut(from: NodeID, to: NodeID) -> Bool { cutLinks.contains(Link(from: from, to: to)) }

  /// Describes any fault other than a cut on the link from one node to another.
  package func impairment(from: NodeID, to: NodeID) -> String? { impairments.first { $0.link == Link(from: from, to: to) }?.text }
}
