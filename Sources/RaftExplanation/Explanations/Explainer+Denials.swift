import Raft
import RaftSimulation

/// Lines for requests that a node rejects.
extension Explainer {
  func denied(_ node: NodeID, _ denial: RejectionReason) -> Sentence {
    let (text, rule) = words(for: denial, at: node)
    return Sentence(node, text, denial.isFault ? .fault : .refused, rule)
  }

  private static func words(forTailOf bytes: UInt64, committed: UInt64, _ proposed: UInt64, _ bytesMax: UInt64) -> String {
    let state = committed == 0 ? "uncommitted" : committed == bytes ? "committed but not applied" : "not yet committed or applied"
    if bytes + proposed <= bytesMax {
      return
        "drops the proposal: the values in its slots must be appended first and do not fit. \(bytes) bytes are \(state), and "
        + "the limit is \(bytesMax)"
    }
    return
      "drops the proposal: \(bytes) bytes are \(state), and another \(proposed) would exceed the limit of \(bytesMax)"
  }

  func words(for refusal: TransferRefusal, successor: NodeID, at node: NodeID) -> (String, Rule?) {
    switch refusal {
    case .alreadyLeader: ("is already the leader, so there is nothing to transfer", .leadershipTransfer)
    case .learner: words(for: RejectionReason.learner(successor), at: node)
    case .stranger: words(for: RejectionReason.successorUnknown(successor), at: node)
    case .underWay: words(for: RejectionReason.underWay(successor), at: node)
    case .noLeader: ("drops the transfer request: it does not know of a leader", .throughLeader)
    }
  }

  func words(for denial: RejectionReason, at node: NodeID) -> (String, Rule?) {
    switch denial {
    case .noLeader(let term): ("drops the request: it does not know of a leader in term \(term)", .throughLeader)
    case .handingOver(let successor):
      ("drops the proposal: it is transferring leadership to \(nodeName(successor))", .leadershipTransfer)
    case .removed: ("drops the proposal: it is still the leader but has been removed from the cluster", .oneChange)
    case .tailFull(let bytes, let committed, _, let proposed, let bytesMax):
      (Self.words(forTailOf: bytes, committed: committed, proposed, bytesMax), .flowControl)
    case .leads(let term):
      circumstances.successor(of: node).map {
        (
          "does not campaign: it still acts as leader of term \(term), unaware that \(nodeName($0.node)) was elected in term "
            + "\($0.term)", .terms
        )
      } ?? ("does not campaign: it is already the leader of term \(term)", .oneVote)
    case .promotionUnapplied(let leader):
      ("cannot campaign: it is a voter in \(nodeName(leader))'s configuration, but has not applied that change yet", .oneChange)
    case .learner(let learner):
      learner == node
        ? ("cannot campaign: it is a learner", .learners)
        : ("remains the leader: \(nodeName(learner)) is a learner and cannot lead", .learners)
    case .stranger(let stranger):
      stranger == node
        ? ("cannot campaign: it is not a member of the cluster", .majority)
        : ("ignores the message: \(nodeName(stranger)) is not in its configuration", .majority)
    case .successorUnknown(let successor): ("remains the leader: \(nodeName(successor)) is not in its configuration", .majority)
    case .installing: ("cannot campaign: it is still writing a snapshot to disk", .snapshots)
    case .unappliedChange(let applied, let commit):
      (
        "cannot campaign: it has not applied a committed membership change yet (applied \(applied), commit \(commit))",
        .oneChange
      )
    case .underWay(let successor): ("is already transferring leadership to \(nodeName(successor))", .leadershipTransfer)
    case .followsItself(let term): ("has no leader to forget: it is the leader of term \(term) itself", .oneVote)
    case .forgetsNobody: ("has no leader to forget", .terms)
    case .leaseHolds: ("refuses to forget its leader, because lease reads depend on followers remembering it", .leaseReads)
    case .snapshotCurrent(let index): ("already has a snapshot at index \(index) and has applied nothing since", .snapshots)
    case .noVoterLeft(let index): ("keeps its configuration: the committed change at index \(index) would leave no voters", .majority)
    case .halted: ("does nothing: it has halted", nil)
    case .logLost, .committedDiffers, .acknowledgedBeyond: loss(denial)
    }
  }

  /// Lines for a node that has lost acknowledged entries, or hears from one that has.
  private func loss(_ denial: RejectionReason) -> (String, Rule?) {
    switch denial {
    case .logLost(let commit, let last, let fault?):
      (
        "has lost entries that it acknowledged: index \(commit) is committed, but its log ends at index \(last); "
          + "\(fault.deed(in: eventNumber))", .r11
      )
    case .logLost(let commit, let last, nil): ("rejects commit index \(commit): its own log ends at index \(last)", .r15)
    case .committedDiffers(let index, let leader, let faults):
      (
        "rejects the entries from \(nodeName(leader)), \(leaderTitle(leader)): it has a different entry committed at index "
          + "\(index)"
          + (faults.isEmpty ? "" : "; " + list(faults.map { $0.deed(in: eventNumber) })), faults.isEmpty ? .r7 : .r11
      )
    case .acknowledgedBeyond(let index, let last, let follower, let fault):
      (
        "lacks entries that \(nodeName(follower)) has acknowledged: \(nodeName(follower)) has index \(index), but its own log "
          + "ends at index \(last)"
          + (fault.map { "; \($0.deed(in: eventNumber))" } ?? ""), .r11
      )
    default: ("rejects it", nil)
    }
  }
}

extension RejectionReason {
  /// Whether a disk fault caused it.
  fileprivate var isFault: Bool {
    switch self {
    case .logLost(_, _, let fault), .acknowledgedBeyond(_, _, _, let fault): fault != nil
    case .committedDiffers(_, _, let faults): !faults.isEmpty
    default: false
    }
  }
}
