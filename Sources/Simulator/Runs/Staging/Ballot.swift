import Raft
import Simulation

/// A candidate, and the nodes whose votes it asks for.
package struct Ballot: Hashable, Sendable {
  package let candidate: NodeID
  /// The other voters, in the order in which their replies arrive.
  package let supporters: [NodeID]

  package init(candidate: NodeID, supporters: [NodeID]) {
    self.candidate = candidate
    self.supporters = supporters
  }

  /// The candidate and its supporters, sorted.
  package var voters: [NodeID] { (supporters + [candidate]).sorted() }

  /// The command that holds the election.
  package var command: String { "campaign \(candidate) " + NodeList.text("with", supporters.map { .id($0) }) }

  /// Every running candidate with every set of votes that could elect it in its own configuration.
  package static func all(in cluster: Cluster) -> [Ballot] {
    cluster.nodes.flatMap { node -> [Ballot] in
      guard let replica = node.raft?.replica, replica.tracker.voterNodes.contains(node.id) else { return [] }
      let halves = replica.count { _ in nil }.halves
      let others = replica.tracker.voterNodes.filter { $0 != node.id && cluster.node($0) != nil }
      return subsets(of: others).compactMap { Ballot(electing: node.id, by: $0, halves) }
    }
  }

  /// A candidate wins with the vote that completes its quorum, so that vote goes last. Returns nil if no vote does.
  private init?(electing candidate: NodeID, by supporters: [NodeID], _ halves: [QuorumCount.Half]) {
    func isQuorum(without absent: NodeID?) -> Bool {
      halves.allSatisfy { half in
        half.voters.count { $0 == candidate || ($0 != absent && supporters.contains($0)) } >= half.needed
      }
    }
    guard isQuorum(without: nil) else { return nil }
    let deciding = supporters.last { !isQuorum(without: $0) }
    guard deciding != nil || supporters.isEmpty else { return nil }
    self.init(candidate: candidate, supporters: supporters.filter { $0 != deciding } + supporters.filter { $0 == deciding })
  }

  private static func subsets(of nodes: [NodeID]) -> [[NodeID]] {
    nodes.reduce([[]]) { subsets, node in subsets + subsets.map { $0 + [node] } }
  }
}
