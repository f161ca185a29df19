import Raft

/// Why something that a node was asked for comes to nothing, with the numbers that decide it.
public enum Denial: Hashable, Sendable {
  /// The node knows no leader in its term to pass it on to.
  case noLeader(term: Term)
  /// The leader is handing its leadership over, and takes no proposals meanwhile.
  case handingOver(to: NodeID)
  /// The node leads, but is no member any more.
  case removed
  /// The leader's entries that are not committed or not applied have so many bytes, and the proposal with its own does not fit. So many of the bytes are
  /// committed, and wait for an application that may be held up.
  case tailFull(bytes: UInt64, committed: UInt64, isHeld: Bool, proposed: UInt64, bytesMax: UInt64)
  /// The node leads already.
  case leads(term: Term)
  /// The node is a learner, which cannot be elected.
  case learner(NodeID)
  /// The node is no member.
  case stranger(NodeID)
  /// The node counts as a voter for this leader, but has not applied that change itself.
  case promotionUnapplied(leader: NodeID)
  /// The node that was to take over is no member.
  case successorUnknown(NodeID)
  /// A snapshot is on its way to the node's disk.
  case installing
  /// A membership change is committed that the node has not applied.
  case unappliedChange(applied: LogIndex, commit: LogIndex)
  /// The leadership is being handed over to this node already.
  case underWay(NodeID)
  /// The node leads itself, and follows nobody whom it could forget.
  case followsItself(term: Term)
  /// The node knows no leader that it could forget.
  case forgetsNobody
  /// Reads are answered by lease, and a lease rests on followers that keep to their leader.
  case leaseHolds
  /// The application has applied nothing since the node's latest snapshot.
  case snapshotCurrent(LogIndex)
  /// A committed membership change would leave nobody who votes, so it has no effect.
  case noVoterLeft(index: LogIndex)
  /// The leader says that more is committed than the node's log has: it has lost what it had acknowledged, by what its disk did.
  case logLost(commit: LogIndex, last: LogIndex, DiskFault?)
  /// The leader has another entry where the node knows one to be committed, by what disks did.
  case committedDiffers(index: LogIndex, leader: NodeID, [DiskFault])
  /// A follower has acknowledged more than the leader's log has, by what the leader's disk did.
  case acknowledgedBeyond(index: LogIndex, last: LogIndex, by: NodeID, DiskFault?)
  /// The node has stopped itself.
  case halted
}

extension Replica {
  /// Why a proposal with so many bytes of payload was dropped, with the numbers.
  func denial(for refusal: ProposalRefusal, proposing bytes: UInt64, isApplicationHeld: Bool) -> Denial? {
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

  /// Why the node does not stand for election when it is told to.
  package func denialOfCampaign() -> Denial? {
    if role == .leader { return .leads(term: term) }
    if isLearner { return .learner(id) }
    if tracker.progress[id] == nil { return .stranger(id) }
    let last = min(log.frontier, log.lastIndex)
    let isChangeUnapplied = log.applied < last && (log.applied + 1...last).contains { log.entry(at: $0)?.kind.isConfChange == true }
    return isChangeUnapplied ? .unappliedChange(applied: log.applied, commit: log.committed) : .installing
  }

  /// Why a leader does not hand its leadership over.
  func denialOfTransfer(to successor: NodeID) -> Denial? {
    guard role == .leader else { return leader == noNode ? .noLeader(term: term) : nil }
    guard let progress = tracker.progress[successor] else { return .successorUnknown(successor) }
    if progress.isLearner { return .learner(successor) }
    return successor == id ? .leads(term: term) : .underWay(successor)
  }

  /// Why a node does not forget its leader.
  func denialOfForgetting() -> Denial {
    if role == .leader { return .followsItself(term: term) }
    return leader == noNode ? .forgetsNobody : .leaseHolds
  }
}
