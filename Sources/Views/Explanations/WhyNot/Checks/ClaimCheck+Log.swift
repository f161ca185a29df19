import Raft
import Runs
import Simulation

extension ClaimCheck {
  func unaware(_ leader: NodeID, _ first: LogIndex, _ last: LogIndex) -> Bool {
    first <= last && last <= cluster.commits.lastIndex
      && cluster.running(leader).map { $0.role == .leader && $0.knownCommit < first } == true
      && cluster.node(leader).map { $0.application.appliedIndex < first } == true
  }

  func commitUnknown(_ id: NodeID, _ leader: NodeID, _ index: LogIndex, _ isApplied: Bool) -> Bool {
    guard cluster.node(leader)?.knownCommit == index, let node = cluster.node(id) else { return false }
    return node.knownCommit < index && isApplied == (node.application.appliedIndex >= index)
  }

  func unknownToRunningNodes(_ index: LogIndex) -> Bool {
    cluster.commits[index] != nil
      && !cluster.nodes.contains { $0.isUnknown || $0.isAlive && max($0.knownCommit, $0.application.appliedIndex) >= index }
  }

  func olderTerm(_ leader: NodeID, _ index: LogIndex, _ term: Term, _ own: LogIndex) -> Bool {
    guard let replica = cluster.replica(of: leader), replica.role == .leader else { return false }
    return replica.log.entry(at: index)?.term == term && term < replica.term && own > max(index, replica.log.committed)
      && replica.log.entry(at: own)?.term == replica.term
  }

  func nothingProposed(_ leader: NodeID, _ index: LogIndex) -> Bool {
    Claim.nothingAt(leader: leader, index: index).holds(in: cluster) && cluster.requests.last.map(cluster.isLost) != true
      && cluster.pendingProposals.allSatisfy { $0.place == .leaderLog }
      && !cluster.network.messages.contains { $0.message.carries(index: index) }
  }

  func appendLost(_ id: NodeID, _ leader: NodeID, _ index: LogIndex) -> Bool {
    // In the replicate state, the leader has already sent every entry between `match` and `next`.
    guard let progress = cluster.progress(of: id, at: leader), let node = cluster.node(id), id != leader else { return false }
    return progress.state == .replicate && progress.match < index && index < progress.next && node.lastLogIndex < index
      && !cluster.network.messages.contains {
        $0.link == Link(from: leader, to: id) && Quorum.acknowledgements(index: index).concerns($0.message)
      }
  }

  func proposalStranded(_ request: Request, _ id: NodeID, _ index: LogIndex) -> Bool {
    let entries: [Entry] = cluster.node(id).map { cluster.conflictingEntries(of: $0, with: cluster.actingLeader) } ?? []
    return entries.contains { $0.index == index && request.isCarried(by: $0) }
  }
}
