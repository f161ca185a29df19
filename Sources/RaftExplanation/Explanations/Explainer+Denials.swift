import Raft
import RaftSimulation

/// What a node says to something that comes to nothing.
extension Explainer {
  func denied(_ node: NodeID, _ denial: Denial) -> Sentence {
    let (text, rule) = words(for: denial, at: node)
    return Sentence(node, text, denial.isFault ? .fault : .refused, rule)
  }

  private static func words(forTailOf bytes: UInt64, committed: UInt64, _ proposed: UInt64, _ bytesMax: UInt64) -> String {
    let state = committed == 0 ? "uncommitted" : committed == bytes ? "committed but not applied" : "not yet committed or applied"
    if bytes + proposed <= bytesMax {
      return
        "drops the proposal: what it holds has to be appended first, and does not fit; \(bytes) bytes are \(state), and \(bytesMax) is the limit"
    }
    return
      "drops the proposal: its \(counted(Int(clamping: proposed), "byte")) and the \(bytes) that are \(state) make \(bytes + proposed), and "
      + "\(bytesMax) is the limit"
  }

  /// What a leader says to a transfer that it does not begin.
  func words(for refusal: TransferRefusal, successor: NodeID, at node: NodeID) -> (String, Rule?) {
    switch refusal {
    case .alreadyLeader: ("is the leader already, so there is nothing to hand over", .leadershipTransfer)
    case .learner: words(for: Denial.learner(successor), at: node)
    case .stranger: words(for: Denial.successorUnknown(successor), at: node)
    case .underWay: words(for: Denial.underWay(successor), at: node)
    case .noLeader: ("knows no leader that could hand over", .throughLeader)
    }
  }

  /// What a node says to something that comes to nothing, and the rule behind it.
  func words(for denial: Denial, at node: NodeID) -> (String, Rule?) {
    switch denial {
    case .noLeader(let term): ("drops it: it knows no leader in term \(term)", .throughLeader)
    case .handingOver(let successor):
      ("drops the proposal: it is handing over to \(nodeName(successor)), and takes none meanwhile", .leadershipTransfer)
    case .removed: ("drops the proposal: it still leads, but is no member any more", .oneChange)
    case .tailFull(let bytes, let committed, _, let proposed, let bytesMax):
      (Self.words(forTailOf: bytes, committed: committed, proposed, bytesMax), .flowControl)
    case .leads(let term):
      circumstances.successor(of: node).map {
        ("starts no election: it leads term \(term), and has not heard that \(nodeName($0.node)) was elected in term \($0.term)", .terms)
      } ?? ("has nothing to do: it leads term \(term) already", .oneVote)
    case .promotionUnapplied(let leader):
      ("starts no election: it is a voter for \(nodeName(leader)), but has not applied that change yet", .oneChange)
    case .learner(let learner):
      learner == node
        ? ("starts no election: it is a learner, and cannot lead", .learners)
        : ("remains the leader: \(nodeName(learner)) is a learner, and cannot lead", .learners)
    case .stranger(let stranger):
      stranger == node
        ? ("starts no election: it is no member of its configuration", .majority)
        : ("ignores it: \(nodeName(stranger)) is no member of its configuration", .majority)
    case .successorUnknown(let successor): ("remains the leader: \(nodeName(successor)) is no member of its configuration", .majority)
    case .installing: ("starts no election: a snapshot is on its way to its disk", .snapshots)
    case .unappliedChange(let applied, let commit):
      (
        "starts no election: a membership change is committed that it has not applied (applied \(applied), commit \(commit))",
        .oneChange
      )
    case .underWay(let successor): ("is handing over to \(nodeName(successor)) already", .leadershipTransfer)
    case .followsItself(let term): ("has nobody to forget: it leads term \(term) itself", .oneVote)
    case .forgetsNobody: ("knows no leader that it could forget", .terms)
    case .leaseHolds: ("does not forget its leader: reads are answered by lease, which rests on followers that keep to it", .leaseReads)
    case .snapshotCurrent(let index): ("has a snapshot at \(index) already, and nothing was applied since", .snapshots)
    case .noVoterLeft(let index): ("keeps its members: the committed change at \(index) would leave nobody who votes", .majority)
    case .halted: ("does nothing: it has stopped itself", nil)
    case .logLost, .committedDiffers, .acknowledgedBeyond: loss(denial)
    }
  }

  /// What a node says that has lost what it had acknowledged, or that hears from one.
  private func loss(_ denial: Denial) -> (String, Rule?) {
    switch denial {
    case .logLost(let commit, let last, let fault?):
      ("has lost what it had acknowledged: \(commit) is committed, and its log ends at \(last); \(fault.deed(in: eventNumber))", .r11)
    case .logLost(let commit, let last, nil): ("refuses that \(commit) is committed: its own log ends at \(last)", .r15)
    case .committedDiffers(let index, let leader, let faults):
      (
        "does not take the entries of \(nodeName(leader)), \(whichLeads(leader)): it knows another one to be committed at \(index)"
          + (faults.isEmpty ? "" : "; " + list(faults.map { $0.deed(in: eventNumber) })), faults.isEmpty ? .r7 : .r11
      )
    case .acknowledgedBeyond(let index, let last, let follower, let fault):
      (
        "lacks what \(nodeName(follower)) has acknowledged: that is \(index), and its own log ends at \(last)"
          + (fault.map { "; \($0.deed(in: eventNumber))" } ?? ""), .r11
      )
    default: ("refuses it", nil)
    }
  }
}

extension Denial {
  /// Whether a disk has brought it about.
  fileprivate var isFault: Bool {
    switch self {
    case .logLost(_, _, let fault), .acknowledgedBeyond(_, _, _, let fault): fault != nil
    case .committedDiffers(_, _, let faults): !faults.isEmpty
    default: false
    }
  }
}
