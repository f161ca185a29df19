import Raft
import Simulation
import TextFormats

extension RejectionReason {
  /// Returns the event-log text for the rejection, the rule that requires it, and a sentence that explains that rule.
  func words(at node: NodeID, event: Int = 0, request: String = "the request") -> (text: String, rule: Rule?, principle: String) {
    func blaming(_ faults: [DiskFault]) -> String { faults.isEmpty ? "" : "; " + list(faults.map { $0.summaryText(in: event) }) }
    let unapplied: String =
      "A node uses its old configuration until it has applied the change, and a majority of the old voters may no longer be a quorum."
    let members: String = "Only the members of a node's configuration count toward its quorums or can be elected."
    switch self {
    case .noLeader(let term):
      return ("drops \(request): it does not know of a leader in term \(term)", .throughLeader, "Only a leader can take it further.")
    case .handingOver(let successor):
      let principle: String = "A successor needs the whole log before it can be elected. New entries would keep it from catching up."
      return ("drops \(request): it is transferring leadership to \(nodeName(successor))", .leadershipTransfer, principle)
    case .removed: return ("drops \(request): it is still the leader but has been removed from the cluster", nil, "")
    case .tailFull(let bytes, let committed, _, let proposed, let limit):
      let state: String = committed == 0 ? "uncommitted" : committed == bytes ? "committed but not applied" : "not yet committed or applied"
      let cause: String =
        bytes + proposed > limit
        ? "\(bytes) bytes are \(state), and another \(proposed) would exceed the limit of \(limit)"
        : "its self-approved entries must be appended first and do not fit. \(bytes) bytes are \(state), and the limit is \(limit)"
      return ("drops \(request): \(cause)", nil, "Entries use memory until they are applied. The client may retry later.")
    case .leads(let term): return ("does not campaign: it is already the leader of term \(term)", nil, "")
    case .promotionUnapplied(let leader):
      let text: String = "cannot campaign: it is a voter in \(nodeName(leader))'s configuration, but has not applied that change yet"
      return (text, nil, unapplied)
    case .unappliedChange(let applied, let commit):
      let text: String =
        "cannot campaign: it has not applied a committed membership change yet (applied index \(applied), commit index \(commit))"
      return (text, nil, unapplied)
    case .learner(node): return ("cannot campaign: it is a learner", .learners, "")
    case .learner(let other): return ("remains the leader: \(nodeName(other)) is a learner and cannot lead", .learners, "")
    case .stranger(node): return ("cannot campaign: it is not in its own configuration", nil, members)
    case .stranger(let other): return ("ignores the message: \(nodeName(other)) is not in its configuration", nil, members)
    case .successorUnknown(let other): return ("remains the leader: \(nodeName(other)) is not in its configuration", nil, members)
    case .installing:
      let principle: String = "A snapshot replaces the log once it is on disk. Until then, a node cannot tell voters where its log ends."
      return ("cannot campaign: it is still writing a snapshot to disk", nil, principle)
    case .alreadyCampaigning:
      return ("ignores the request: it is already campaigning", .leadershipTransfer, "Only a follower acts on a request to take over.")
    case .underWay(let successor):
      return ("is already transferring leadership to \(nodeName(successor))", .leadershipTransfer, "")
    case .cannotForgetSelf(let term): return ("has no leader to forget: it is the leader of term \(term) itself", nil, "")
    case .noLeaderToForget: return ("has no leader to forget", nil, "")
    case .leaseHolds(let isTimed):
      let principle: String = "A leader that answers reads from its lease assumes that no other node is elected before it expires."
      let rule: Rule = isTimed ? .timedLease : .leaseReads
      return ("refuses to forget its leader, because lease reads depend on followers remembering it", rule, principle)
    case .leasePromised(let ticks):
      let principle: String = "A node waits for an election timeout after its last heartbeat, and after a restart."
      return ("cannot campaign: a leader's lease may depend on it for \(counted(ticks, "more tick"))", .timedLease, principle)
    case .snapshotCurrent(let index): return ("already has a snapshot at index \(index) and has applied nothing since", nil, "")
    case .noVoterLeft(let index):
      let principle: String = "Without voters the cluster could never elect a leader or commit again. To shut it down, stop its nodes."
      return ("keeps its configuration: the committed change at index \(index) would leave no voters", nil, principle)
    case .halted: return ("does nothing: it has halted", nil, "")
    case .logLost(let commit, let last, let fault?):
      return (
        "has lost entries that it acknowledged: index \(commit) is committed, but its log ends at index \(last)\(blaming([fault]))", .r11,
        "A leader trusts an acknowledgement and never resends those entries."
      )
    case .logLost(let commit, let last, nil):
      return ("rejects commit index \(commit): its own log ends at index \(last)", .commitIndex, "")
    case .committedDiffers(let index, let leader, let faults):
      return (
        "rejects the entries from \(nodeName(leader)): it has a different entry committed at index \(index)\(blaming(faults))",
        faults.isEmpty ? .r7 : .r11, "Every leader has all committed entries."
      )
    case .acknowledgedBeyond(let index, let last, let follower, let fault):
      return (
        "lacks entries that \(nodeName(follower)) has acknowledged: \(nodeName(follower)) has index \(index), but its own log ends at "
          + "index \(last)\(blaming(fault.map { [$0] } ?? []))", .r11, "A follower acknowledges only entries that its leader once sent."
      )
    }
  }
}

extension TransferRefusal {
  /// Converts the Raft core's reason for refusing a transfer to the simulator's `RejectionReason`, if there is an equivalent.
  func rejection(of successor: NodeID) -> RejectionReason? {
    switch self {
    case .learner: .learner(successor)
    case .stranger: .successorUnknown(successor)
    case .underWay: .underWay(successor)
    case .alreadyLeader, .noLeader: nil
    }
  }
}

extension [Fact] {
  /// Names what an event brought to a node, from its client or in a message, such as `‘x’` or `the read of ‘k’`.
  package func requestName(at node: NodeID) -> String {
    for fact in self {
      switch fact {
      case .requested(_, let value): return FallBack.label(value)
      case .readAsked(let read): return "the read of " + FallBack.label(.text(read.key))
      case .readRepeated(let read) where read.node == node: return "the read of " + FallBack.label(.text(read.key))
      case .recorded(node, .proposed(let values)): return list(values.map(FallBack.label))
      case .memberAsked, .jointAsked, .leaveAsked: return "the membership change"
      case .delivered(let item) where item.message.kind == .readIndex: return "a read from \(nodeName(item.message.from))"
      case .delivered(let item) where [.propose, .fastProposal].contains(item.message.kind) && !item.message.entries.isEmpty:
        return list(item.message.entries.map { FallBack.label(EntryValue($0)) })
      default: break
      }
    }
    return "the request"
  }
}
