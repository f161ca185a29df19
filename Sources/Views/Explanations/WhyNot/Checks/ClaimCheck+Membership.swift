import Raft
import Simulation

extension ClaimCheck {
  func learnerNotCounted(_ node: NodeID, _ leader: NodeID, _ index: LogIndex) -> Bool {
    cluster.progress(of: node, at: leader).map { $0.match >= index } == true && !cluster.isVoter(node, at: leader)
      && !cluster.settings.mutants.broken.contains(.learnersAcknowledge)
  }

  func olderConfiguration(_ node: NodeID, _ voters: [NodeID], _ viewer: NodeID) -> Bool {
    guard let own = cluster.replica(of: node), let other = cluster.replica(of: viewer) else { return false }
    let ownVoters = own.tracker.config.voters
    return ownVoters.voters.ids == voters && ownVoters != other.tracker.config.voters && own.log.applied < other.log.applied
  }

  func voterElsewhere(_ node: NodeID, _ viewer: NodeID) -> Bool {
    // The claim holds only if `viewer` has a newer configuration than `node`, so also check that `viewer` has applied more of the log.
    guard let own = cluster.replica(of: node), let other = cluster.replica(of: viewer) else { return false }
    return cluster.isVoter(node, at: viewer) && !cluster.isVoter(node, at: node) && other.log.applied > own.log.applied
  }

  func pendingChange(_ node: NodeID, _ index: LogIndex, _ change: EntryValue, _ isCommitted: Bool) -> Bool {
    guard let entry = cluster.pendingChange(at: node)?.entry else { return false }
    return entry.index == index && EntryValue(entry) == change && isCommitted == (cluster.commits[index]?.entry.data == entry.data)
  }

  func votersAfterChange(_ leader: NodeID, _ incoming: [NodeID], _ outgoing: [NodeID]) -> Bool {
    guard let voters = cluster.pendingChange(at: leader)?.config.voters else { return false }
    return voters.incoming.voters.ids == incoming && voters.outgoing.voters.ids == outgoing
  }

  func stuckJoint(_ leader: NodeID) -> Bool {
    guard let replica = cluster.replica(of: leader), replica.role == .leader, replica.transferee == noNode else { return false }
    return replica.tracker.config.voters.isJoint && replica.tracker.config.autoLeave && replica.log.applied == replica.log.lastIndex
  }

  func explicitJoint(_ leader: NodeID) -> Bool {
    cluster.replica(of: leader).map { $0.tracker.config.voters.isJoint && !$0.tracker.config.autoLeave } == true
      && cluster.pendingChange(at: leader) == nil
  }
}
