import Raft

/// Why a node rejected or ignored a request, with the details needed to explain it.
package enum RejectionReason: Hashable, Sendable {
  /// The node knows of no leader in its term to forward the request to.
  case noLeader(term: Term)
  /// The leader drops proposals while a leadership transfer is in progress.
  case handingOver(to: NodeID)
  /// The node is still the leader but has been removed from the configuration.
  case removed
  /// The proposal would exceed the size limit on the leader's uncommitted or unapplied entries. `bytes` is the current size of those
  /// entries, of which `committed` bytes are committed but not yet applied. `isHeld` is true if the leader's state machine is paused.
  case tailFull(bytes: UInt64, committed: UInt64, isHeld: Bool, proposed: UInt64, bytesMax: UInt64)
  /// The node was asked to campaign or to take over leadership, but is already the leader.
  case leads(term: Term)
  /// The node is a learner and cannot be elected.
  case learner(NodeID)
  /// The node is not in the configuration.
  case stranger(NodeID)
  /// The leader has applied a membership change that makes the node a voter, but the node itself has not.
  case promotionUnapplied(leader: NodeID)
  /// The transferee is not in the configuration.
  case successorUnknown(NodeID)
  /// The node is still installing a snapshot.
  case installing
  /// The node is a candidate or pre-candidate, and so ignores MsgTimeoutNow.
  case alreadyCampaigning
  /// The node has a committed but unapplied configuration change.
  case unappliedChange(applied: LogIndex, commit: LogIndex)
  /// A leadership transfer to this node is already in progress.
  case underWay(NodeID)
  /// The node was asked to forget its leader, but is the leader itself.
  case cannotForgetSelf(term: Term)
  /// The node has no known leader to forget.
  case noLeaderToForget
  /// The node may not forget its leader, because lease-based reads are safe only if followers remember the leader.
  case leaseHolds(isTimed: Bool)
  /// The node may not campaign for this many ticks, because a leader's timed lease may depend on it.
  case leasePromised(ticks: Int)
  /// No new snapshot is needed, because nothing has been applied since the node's latest snapshot.
  case snapshotCurrent(LogIndex)
  /// A committed configuration change has no effect because it would remove all voters.
  case noVoterLeft(index: LogIndex)
  /// The leader's commit index is beyond the end of the node's log: a disk fault lost entries that the node had acknowledged.
  case logLost(commit: LogIndex, last: LogIndex, DiskFault?)
  /// Because of disk faults, the leader's entry conflicts with an entry that the node has committed.
  case committedDiffers(index: LogIndex, leader: NodeID, [DiskFault])
  /// A follower acknowledged an index beyond the end of the leader's log, because the leader lost entries in a disk fault.
  case acknowledgedBeyond(index: LogIndex, last: LogIndex, by: NodeID, DiskFault?)
  case halted
}

extension Replica {
  /// Explains why a proposal with a payload of `bytes` was dropped.
  func rejectionReason(for refusal: ProposalRefusal, proposing bytes: UInt64, isApplicationHeld: Bool) -> RejectionReason? {
    switch refusal {
    case .noLeader: return .noLeader(term: term)
    case .removed: return .removed
    case .transferUnderWay(let successor): return .handingOver(to: successor)
    case .uncommittedTailFull(let bytesMax):
      guard let leadership else { return nil }
      let tail = leadership.uncommittedSize
      let committed = log.applied < log.committed ? (log.applied + 1...log.committed).compactMap { log.entry(at: $0) } : []
      return .tailFull(
        bytes: tail, committed: min(committed.payloadSizeInBytes, tail), isHeld: isApplicationHeld, proposed: bytes, bytesMax: bytesMax)
    case .forwardingDisabled: return nil
    }
  }

  /// Explains why the node ignored a request to campaign.
  package func campaignRejectionReason() -> RejectionReason? {
    if haltReason != nil { return .halted }
    if role == .leader { return .leads(term: term) }
    if isLearner { return .learner(id) }
    if tracker.progress[id] == nil { return .stranger(id) }
    if log.hasNextOrInProgressSnapshot { return .installing }
    let last = min(log.knownCommit, log.lastIndex)
    let isChangeUnapplied = log.applied < last && (log.applied + 1...last).contains { log.entry(at: $0)?.kind.isConfChange == true }
    if isChangeUnapplied { return .unappliedChange(applied: log.applied, commit: log.committed) }
    if promiseTicks > 0 { return .leasePromised(ticks: promiseTicks) }
    return role == .follower ? nil : .alreadyCampaigning
  }

  /// Explains why the node did not start a leadership transfer.
  func transferRejectionReason(to successor: NodeID) -> RejectionReason? {
    guard role == .leader else { return leader == noNode ? .noLeader(term: term) : nil }
    guard let progress = tracker.progress[successor] else { return .successorUnknown(successor) }
    if progress.isLearner { return .learner(successor) }
    return successor == id ? .leads(term: term) : .underWay(successor)
  }

  /// Explains why the node did not forget its leader.
  func forgetLeaderRejectionReason() -> RejectionReason {
    if role == .leader { return .cannotForgetSelf(term: term) }
    return leader == noNode ? .noLeaderToForget : .leaseHolds(isTimed: config.rules.usesTimedLeases)
  }
}
