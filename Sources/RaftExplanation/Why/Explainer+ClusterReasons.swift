import Raft
import RaftSimulation

/// Explanations for events that the core did not decide: disks, applications, the network and operators.
extension Explainer {
  func clusterReason(_ fact: Fact) -> Reason? {
    if let reason = nodeReason(fact) ?? applicationReason(fact) { return reason }
    switch fact {
    case .voteSplit(let split):
      return Reason(
        "The vote is split. Each node votes once per term, and too few votes are left in term \(split.term) for any candidate "
          + "to reach a quorum. The next election timeout starts a new term. Timeouts are randomized, so this rarely happens twice "
          + "in a row.")
    case .lost(let item, let status): return Reason(lost(item, status))
    case .dropped(let item): return Reason(lost(item, .inFlight))
    case .joined(let node):
      return Reason("\(nodeName(node)) is new and has to get the log from the leader before it can contribute to a quorum.")
    case .readsLost(let node, _):
      return Reason(
        "Pending reads are kept only in memory. \(nodeName(node))'s clients have to retry, here or at another node, which is "
          + "safe because a read changes nothing.")
    case .successorDemoted(let node, let successor):
      return Reason(
        "Only a voter can be elected, and \(nodeName(successor)) is not a voter in the configuration that \(nodeName(node)) has "
          + "just applied. \(nodeName(node)) remains the leader and accepts proposals again.")
    case .refused(let node, _): return Reason("\(nodeName(node))'s state is unchanged.")
    case .diskFailed(let fault): return diskReason(fault)
    default: return externalCause(fact).map { Reason("This is an external event, caused by \($0) and not by a rule of Raft.") }
    }
  }

  private func externalCause(_ fact: Fact) -> String? {
    switch fact {
    case .requested, .readAsked: "a client"
    case .campaignAsked, .transferAsked, .forgetAsked, .fastProposalsSwitched, .memberAsked, .jointAsked, .leaveAsked, .configured:
      "an operator"
    case .duplicated, .held, .released, .reordered, .delayed, .linksCut, .linksMended, .kindBlocked, .everythingPasses, .lossSet,
      .latencySet,
      .linksRestored:
      "the network"
    case .crashArmed, .applicationHeld, .diskStalled, .diskKept, .clockSet: "the node's environment"
    default: nil
    }
  }

  private func diskReason(_ fault: DiskFault) -> Reason {
    let name = nodeName(fault.node)
    return Reason(
      "Other nodes rely on what \(name) has acknowledged: its vote, and entries that count toward a commit. Raft assumes that "
        + "disks keep those. \(name) cannot tell that something is missing, so it may vote twice in one term or elect a leader that "
        + "lacks committed entries.")
  }

  private func nodeReason(_ fact: Fact) -> Reason? {
    switch fact {
    case .crashed(let node, .now) where hasLied(node):
      return Reason(
        "The crash erases \(nodeName(node))'s memory. Its disk only pretended to write, so those writes are lost too, although "
          + "other nodes may rely on them."
      )
    case .crashed(let node, let point):
      let end =
        switch point {
        case .now: "No other node relies on what is lost, because messages are sent only after the writes that they depend on."
        case .beforeWrite: "The write is lost, but no message that depends on it was sent, so no other node relies on it."
        case .afterWrite: "The write survives, but no other node knows about it, so they will have to retry."
        }
      return Reason(
        "The crash erases \(nodeName(node))'s memory. Its term, vote and log are on its disk. \(guarantee(end, by: .durability))"
      )
    case .writesLost(let node, _):
      return Reason(
        "Writes that are queued for a slow disk exist only in memory, so a crash loses them. "
          + guarantee("\(nodeName(node)) had not sent any message that depends on them, so no other node relies on them.", by: .durability))
    case .restarted(let node, _):
      return Reason(
        guarantee("\(nodeName(node)) loads its term, vote and log from its disk.", by: [.voteForgotten], disks: .of(node))
          + " It starts as a follower and waits to hear from a leader. \(timeoutBehavior(of: node))")
    case .clockRan(let node, _):
      return Reason(
        "\(nodeName(node))'s clock runs at a different speed from the others. Raft is safe with any clocks, but a fast clock "
          + "starts elections too early, a slow one starts them too late, and lease reads depend on accurate clocks.")
    default: return nil
    }
  }

  /// What a restarted node does if it hears nothing. Only voters campaign.
  private func timeoutBehavior(of node: NodeID) -> String {
    var members: ConfState?
    for case .decision(node, .confChangeApplied(let state)) in happened { members = state }
    guard let members else { return "A voter that hears nothing for an election timeout starts an election." }
    if (members.voters + members.votersOutgoing).contains(node) {
      return "If it hears nothing for an election timeout, it starts an election."
    }
    let isLearner = (members.learners + members.learnersNext).contains(node)
    return "It will not start an election, because \(isLearner ? "it is a learner" : "as far as it knows, it is not a member")."
  }

  private func applicationReason(_ fact: Fact) -> Reason? {
    switch fact {
    case .snapshotTaken(let node, let index, let cause):
      return Reason(snapshotTaken(nodeName(node), index, cause))
    case .snapshotReported(let node, let to, let succeeded):
      return Reason(
        "\(nodeName(node)) pauses replication to \(nodeName(to)) while a snapshot is in flight. Now it "
          + "\(succeeded ? "continues with the entries after the snapshot" : "probes \(nodeName(to))'s log again")."
      )
    case .applicationRestored(let node, let index):
      return Reason(
        "The snapshot contains the result of all entries up to index \(index), so \(nodeName(node)) does not have to apply them "
          + "one by one."
      )
    case .compacted(let node, let index):
      return Reason(
        "The entries up to index \(index) are applied and covered by a snapshot. "
          + (circumstances.standing(of: node)?.role == .leader
            ? "A node that still needs one of them gets the snapshot from \(nodeName(node)) instead."
            : "\(nodeName(node)) is not the leader and does not send its log to other nodes, so they are not affected.")
      )
    case .readAnswered(let answer):
      let name = nodeName(answer.request.node)
      return Reason(
        "\(name) has applied the read index, \(answer.request.index ?? 0), so it can answer from its own store."
          + (settings.readsByLease
            ? " A lease does not guarantee that nothing newer has been committed elsewhere."
            : " "
              + guarantee(
                "The store includes everything that was committed before the read began.", by: BrokenRules.reads.union(allSafetyGuards),
                disks: .all)))
    default: return nil
    }
  }

  private func snapshotTaken(_ name: String, _ index: LogIndex, _ cause: SnapshotCause) -> String {
    let what = "A snapshot contains the result of all entries up to index \(index)"
    return switch cause {
    case .order, .compaction: "\(what), so \(name) may now compact them."
    case .members:
      "\(what), and the configuration at that point. \(name) has compacted its log, so a new node can only catch up through a "
        + "snapshot, and it rejects one that does not list it as a member. That is why \(name) takes a new snapshot after each "
        + "membership change."
    case .newcomer:
      "\(what), and the configuration at that point. A node rejects a snapshot that does not list it as a member, and \(name)'s "
        + "older one does not list the node that needs it."
    }
  }

  func appliedReason(_ node: NodeID, _ first: LogIndex, _ last: LogIndex) -> Reason {
    let what = first == last ? "Index \(first) is" : "Indexes \(first) to \(last) are"
    return Reason(
      "\(what) committed, and \(nodeName(node)) has applied all earlier entries. "
        + guarantee(
          "Every node applies the same entries in the same order, so they all reach the same state.", by: allSafetyGuards, disks: .all))
  }
}
