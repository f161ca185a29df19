import Raft
import Simulation

/// What a proposer can send and learn over the links that still work.
extension TimedCluster {
  var nodes: [NodeID] { (1...cluster.settings.nodeCount).map { NodeID($0) } }

  /// Whether the proposer does not hold the entry at its index, and a node that it would have to ask has compacted it.
  func isHiddenByCompaction(_ outcome: UnknownOutcome, leader: NodeID) -> Bool {
    let node: NodeID = outcome.content.node
    let index: LogIndex = outcome.index
    if reaches(leader, node) && reaches(node, leader) && leaderCanRuleOut(outcome) { return false }
    guard cluster.running(node)?.replica.log.entry(at: index) == nil else { return false }
    let informants: [NodeID] = reaches(leader, node) ? [leader] : nodes
    return informants.contains { informant in cluster.running(informant).map { $0.replica.log.firstIndex > index } == true }
  }

  func reaches(_ from: NodeID, _ to: NodeID) -> Bool { !cluster.network.isCut(Link(from: from, to: to)) }

  /// Whether a majority of the leader's voters are running, and can receive its appends and acknowledge them.
  func reachesMajority(from leader: NodeID) -> Bool {
    let voters: [NodeID] = leaderVoters ?? []
    let reachedCount: Int = voters.count { $0 == leader || replicates(from: leader, to: $0) }
    return reachedCount > voters.count / 2
  }

  private func replicates(from leader: NodeID, to node: NodeID) -> Bool {
    let isBlocked: Bool = cluster.network.blocked.contains { $0.link == Link(from: leader, to: node) }
    return cluster.running(node) != nil && reaches(leader, node) && reaches(node, leader) && !isBlocked
  }

  /// Whether a node still follows a former leader, and hears from the new one but cannot send to it.
  func isAboutToLoseRoute(from node: NodeID, to leader: NodeID) -> Bool {
    cluster.running(node)?.replica.leader != leader && reaches(leader, node) && !reaches(node, leader)
  }

  /// Whether a node hears from the leader or, with `boundsProposals`, can ask another node that receives the leader's log.
  func learnsOfCommits(_ node: NodeID, from leader: NodeID) -> Bool {
    func isMember(_ other: NodeID, at viewer: NodeID) -> Bool { cluster.running(viewer)?.replica.tracker.progress[other] != nil }
    if reaches(leader, node) { return true }
    guard cluster.settings.options[.boundProposals] else { return false }
    return nodes.contains { other in
      guard other != node, isMember(other, at: leader), isMember(other, at: node) else { return false }
      return reaches(node, other) && reaches(other, node) && replicates(from: leader, to: other)
    }
  }
}
