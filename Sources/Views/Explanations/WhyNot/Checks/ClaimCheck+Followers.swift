import Raft
import Runs
import Simulation

extension ClaimCheck {
  func noLeaderToFollow(_ id: NodeID) -> Bool {
    guard cluster.actingLeader == nil, let node = cluster.node(id), node.isAlive, !cluster.isRemoved(id) else { return false }
    return node.knownCommit < cluster.commits.lastIndex
      || cluster.nodes.contains { !node.lastLogPosition.isUpToDate(with: $0.lastLogPosition) }
  }

  func caughtUp(_ node: NodeID, _ leader: NodeID, _ last: LogIndex) -> Bool {
    (Goal(subject: .lag(node)).isDecided(in: cluster) || cluster.isDown(node, withLogOf: leader)) && cluster.actingLeader == leader
      && cluster.node(leader)?.lastLogIndex == last
  }

  func unacknowledged(_ node: NodeID, _ leader: NodeID, _ last: LogIndex) -> Bool {
    cluster.node(node)?.lastLogPosition == cluster.node(leader)?.lastLogPosition && cluster.node(node)?.lastLogIndex == last
      && cluster.node(node)?.hasWrittenLog == true && cluster.progress(of: node, at: leader).map { $0.match < last } == true
  }

  func progress(_ leader: NodeID, _ node: NodeID, _ state: ProgressState, _ match: LogIndex, _ next: LogIndex, _ isPaused: Bool) -> Bool {
    cluster.progress(of: node, at: leader).map { ($0.state, $0.match, $0.next, $0.isPaused) == (state, match, next, isPaused) }
      ?? false
  }

  func windowFull(_ leader: NodeID, _ node: NodeID, _ messages: Int, _ bytes: UInt64) -> Bool {
    guard let progress = cluster.progress(of: node, at: leader), progress.state == .replicate, progress.isPaused else { return false }
    return progress.inflights.count == messages && progress.inflights.bytes == bytes
  }

  func needsSnapshot(_ node: NodeID, _ leader: NodeID, _ compacted: LogIndex) -> Bool {
    guard cluster.replica(of: leader)?.log.firstIndex == compacted + 1, let follower = cluster.node(node),
      follower.knownCommit < compacted,
      let progress = cluster.progress(of: node, at: leader)
    else { return false }
    // Also check the follower's actual log, because the leader may not know yet that the entries it sent were lost.
    return progress.next <= compacted
      || follower.lastLogIndex < compacted
        && !cluster.network.messages.contains { $0.message.to == node && $0.message.carries(index: compacted) }
  }
}
