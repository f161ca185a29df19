import Raft
import RaftSimulation

extension Explainer {
  /// Why an input had little or no effect.
  func consequenceReason(_ fact: Fact) -> Reason? {
    switch fact {
    case .progressed(let leader, let follower, let from, let to): return progressed(nodeName(leader), nodeName(follower), from, to)
    case .denied(let node, let denial): return denied(node, denial)
    case .unneeded(let node, .answer(let role, let term)): return Reason(uncountedReply(node, role, term).reason)
    case .unneeded(let node, .refusal(let index, let follower, let progress)): return staleRejection(node, index, follower, progress)
    case .unneeded(let node, .acknowledgement):
      return Reason(
        "Only a leader uses these replies, to learn which nodes are up and what they have. \(nodeName(node)) is no longer the "
          + "leader, so the reply changes nothing."
      )
    case .forgot(let node, let leader, leaseTicks: nil): return Reason(forgot(node, leader))
    case .transferGivenUp(let node, let successor, _):
      return Reason(
        "\(nodeName(node)) accepts no proposals during a transfer, so it waits at most one election timeout for "
          + "\(nodeName(successor)) and then accepts them again.\(unaware(node))")
    case .forgot(let node, let leader, let ticks?):
      return Reason(
        "\(nodeName(node)) would have ignored vote requests until \(nodeName(leader))'s lease expired in "
          + "\(counted(ticks, "tick")). Now that it has no leader, it may vote for the next candidate or start an election itself.")
    case .unneeded(_, .membership):
      return Reason("The change is replicated and applied like any other entry, and leaves the configuration as it was.")
    case .transferReplaced(let node, let former):
      return Reason(
        "\(nodeName(node)) transfers leadership to one node at a time. The newer request replaces the one for "
          + "\(nodeName(former))."
      )
    case .unneeded(let node, .entries(let commit)):
      return Reason(
        "The entries end at or below \(nodeName(node))'s commit index, \(commit). Committed entries never change, so it just "
          + "replies with that index."
      )
    case .passedOn(let node, let leader, let errand):
      let what =
        switch errand {
        case .proposal: "append to the log"
        case .read: "assign a read index"
        case .transfer: "transfer leadership"
        }
      return Reason(
        "Only the leader can \(what). \(nodeName(node)) is not the leader, and believes that \(nodeName(leader)) is.")
    case .confirming(let node, let index):
      return Reason(
        "\(nodeName(node)) could have been replaced without knowing it, so it notes the read index, \(index), and sends "
          + "heartbeats. Replies from a quorum prove that it was still the leader when the read began, and that nothing newer was "
          + "committed.")
    case .writeWaits(let node, let write, let waiting):
      return Reason(
        "\(nodeName(node)) has \(write.phrase) in memory only. "
          + guarantee("A crash would lose it, so every message that depends on it waits until it is on disk.", by: .durability)
          + " Its disk is slow and has \(counted(waiting, "write")) queued; `persist \(node)` completes the oldest.")
    case .persisted(let node, let write, _) where crashesBeforeWriting(node):
      return Reason("\(nodeName(node)) crashes before it has written \(write.phrase) to disk.")
    case .persisted(let node, let write, _) where write.isEmpty:
      return Reason(
        "Some of \(nodeName(node))'s replies, including those to itself, wait until all earlier writes are on disk. There was "
          + "nothing new to write this time, so they are released at once.")
    case .persisted(let node, let write, _) where !write.promises && write.hardState?.incarnation ?? 0 > 0:
      return Reason(
        "\(nodeName(node)) counts how often it has started and includes that number in the identifier of each proposal, so no "
          + "identifier is reused after a crash."
      )
    case .persisted(let node, let write, _) where !write.promises:
      return Reason(
        "\(nodeName(node)) stores its commit index so that it knows sooner after a restart how much of the log is committed. No "
          + "other node depends on this write."
      )
    case .persisted(let node, let write, let waiting): return Reason(persisted(node, write, waiting))
    case .leaseOverrun(let overrun): return Reason(overran(overrun))
    default: return nil
    }
  }

  /// Explains forgetting the leader at a node that observes no lease.
  private func forgot(_ node: NodeID, _ leader: NodeID) -> String {
    let (name, who) = (nodeName(node), nodeName(leader))
    let vote =
      circumstances.standing(of: node)?.isVoter == false
      ? "\(name) is not a voter"
      : "\(name) observes no lease, so it could already vote in a later term while it followed \(who)"
    return "\(vote). It only forgets where to send proposals and reads, until the next message from a leader."
  }

  /// How another leader could be elected during a lease.
  private func overran(_ overrun: LeaseOverrun) -> String {
    let leader = nodeName(overrun.leader)
    let way =
      switch overrun.way {
      case .restarts(let voters):
        "But leases are kept only in memory. \(nodeNames(voters)) restarted, forgot the lease and voted for \(leader) in term "
          + "\(overrun.term)."
      case .transfer:
        "But a leadership transfer bypasses the lease, and that is how \(leader) was elected in term \(overrun.term)."
      case .time:
        "That depends on accurate clocks and timely messages, and \(leader) was elected in term \(overrun.term) anyway."
      }
    return
      "A leader that answers from its lease assumes that no other node is elected before the lease expires. \(way) Reads that "
      + "are confirmed by a quorum are never stale."
  }

  private func progressed(_ leader: String, _ follower: String, _ from: ProgressSummary, _ to: ProgressSummary) -> Reason {
    let sends =
      switch to.state {
      case .probe: "\(leader) does not know yet where the logs diverge, so it sends one append at a time until \(follower) accepts one"
      case .replicate: "\(leader) streams entries from index \(to.next) on, without waiting for each reply"
      case .snapshot: "\(follower) needs entries that \(leader) has compacted, so \(leader) sends a snapshot and pauses replication"
      }
    if to.match > from.match {
      let knows = holds(.acknowledgements) ? "now knows" : "now assumes"
      return Reason(
        "\(leader) \(knows) that \(follower)'s log matches its own up to index \(to.match), up from \(from.match). \(sends).",
        ["\(to.match) > \(from.match)"])
    }
    if to.next < from.next {
      return Reason(
        "\(follower) rejected the append, so \(leader) goes back from index \(from.next) to index \(to.next). \(sends).",
        ["\(to.next) < \(from.next)"])
    }
    return Reason("\(follower)'s log is known to match \(leader)'s up to index \(to.match). \(sends).")
  }

  private func denied(_ node: NodeID, _ denial: RejectionReason) -> Reason {
    let name = nodeName(node)
    let stillLeads = circumstances.standing(of: node)?.role == .leader ? ", and \(name) remains the leader" : ""
    return switch denial {
    case .noLeader(let term):
      Reason(
        "Proposals and reads go through the leader. \(name) does not know of one in term \(term) and does not queue requests, "
          + "so the client has to retry later.")
    case .handingOver(let successor):
      Reason(
        "\(nodeName(successor)) needs all of \(name)'s log before it can be elected. New entries would keep it from catching "
          + "up, so \(name) accepts none until the transfer ends.")
    case .promotionUnapplied(let leader):
      Reason(
        "\(nodeName(leader)) already counts \(name) as a voter, but \(name) uses its old configuration until it has applied the "
          + "change.")
    case .removed:
      Reason("\(name) has been removed from the cluster and leads only until another leader is elected. It appends no new entries.")
    case .tailFull(let bytes, let committed, let isHeld, let proposed, let bytesMax):
      Reason(
        "Entries use memory until they are committed and applied. \(name) has \(bytes) bytes of them, and the limit is "
          + "\(bytesMax). This proposal has \(proposed) bytes, so it is dropped; the client may retry later."
          + unapplied(name, committed, of: bytes, isHeld: isHeld),
        bytes + proposed > bytesMax ? ["\(bytes) + \(proposed) > \(bytesMax)"] : [])
    case .learner(let learner):
      Reason("\(nodeName(learner)) replicates the log but is not a voter, so it is not part of any quorum and cannot be elected.")
    case .unappliedChange(let applied, let commit):
      Reason(
        "\(name) knows of a committed membership change that it has not applied. It would count votes from the old voters, who "
          + "may no longer form a quorum.",
        ["\(applied) < \(commit)"])
    case .stranger(node):
      Reason("\(name) is not in its own configuration, so it is not eligible to lead.")
    case .stranger(let stranger), .successorUnknown(let stranger):
      Reason(
        "\(nodeName(stranger)) is not in \(name)'s configuration: it was \(wasMember(stranger) ? "removed" : "never added"). "
          + "\(name) does not count its replies or transfer leadership to it."
      )
    case .leads(let term):
      Reason(
        "\(name) was elected in term \(term). "
          + (successor(of: node).map { "\($0) It still believes that it is the leader, so it does not start an election." }
            ?? "It has no reason to start another election."))
    case .installing:
      Reason("The snapshot replaces \(name)'s log once it is on disk. Until then, \(name) cannot tell voters where its log ends.")
    case .underWay(let successor):
      Reason("\(name) is already bringing \(nodeName(successor)) up to date, so a second request changes nothing.")
    case .followsItself(let term):
      Reason(
        "\(name) was elected in term \(term). A leader does not follow another node, so it has no leader to forget.")
    case .forgetsNobody:
      Reason("\(name) does not know of a leader, so there is nothing to forget.")
    case .leaseHolds:
      Reason(
        "A leader that answers reads from its lease assumes that its followers will not elect another node before it expires, "
          + "so \(name) has to remember its leader."
      )
    case .snapshotCurrent(let index): Reason("A new snapshot would be identical to the one at index \(index).")
    case .noVoterLeft(let index):
      Reason(
        "The change at index \(index) is committed and applied like any other entry. But without voters the cluster could never "
          + "elect a leader or commit again, not even to add a voter. So every node keeps its configuration\(stillLeads). To shut a "
          + "cluster down, stop its nodes.")
    case .halted:
      Reason(
        "\(name) detected something that cannot happen unless a rule is broken or a disk has lost data. It no longer accepts any "
          + "input.")
    case .logLost, .committedDiffers, .acknowledgedBeyond: loss(name, denial)
    }
  }

  /// How much of a leader's full tail is committed but not applied, and why.
  private func unapplied(_ name: String, _ committed: UInt64, of bytes: UInt64, isHeld: Bool) -> String {
    if committed == 0 { return "" }
    let share = committed == bytes ? "All of them" : "\(committed) of them"
    let end = isHeld ? " It is paused; `apply \(name.dropFirst()) on` resumes it." : ""
    return " \(share) are committed, but \(name)'s application has not applied them yet.\(end)"
  }

  /// Explains a valid message that contradicts the node's log because a disk has lost data.
  private func loss(_ name: String, _ denial: RejectionReason) -> Reason {
    switch denial {
    case .logLost(let commit, let last, let fault):
      Reason(
        (fault.map {
          "The message is valid: \(name) had acknowledged the entries up to index \(commit). But \($0.words(in: eventNumber)). "
            + "The leader trusts that acknowledgement and never resends those entries. Only a new leader would probe \(name)'s log "
            + "again."
        } ?? "\(name) does not accept a commit index beyond the end of its own log."), ["\(commit) > \(last)"])
    case .committedDiffers(let index, let leader, let faults):
      Reason(
        "Committed entries never change, so \(name) keeps its own entry at index \(index). \(nodeName(leader)) was elected "
          + "without it. "
          + (faults.isEmpty
            ? guarantee("Every leader has all committed entries.", by: allSafetyGuards)
            : "The rules prevent that only if disks are reliable: "
              + "\(faults.map { $0.words(in: eventNumber) }.joined(separator: ", and "))."))
    case .acknowledgedBeyond(let index, let last, let follower, let fault):
      Reason(
        "The message is valid: \(nodeName(follower)) has entries that \(name) once sent. But \(name)'s own log now ends at "
          + "index \(last)"
          + (fault.map { ": \($0.deed(in: eventNumber))." } ?? "."), ["\(index) > \(last)"])
    default: Reason("\(name) rejects it.")
    }
  }

  private func staleRejection(_ node: NodeID, _ index: LogIndex, _ follower: NodeID, _ progress: ProgressSummary) -> Reason {
    let (name, who) = (nodeName(node), nodeName(follower))
    if progress.state != .snapshot && index <= progress.match {
      let lost = fault(of: .of(follower)).map {
        " But \($0.deed(in: eventNumber)). \(name) cannot know that and never resends those entries. Only a new leader would "
          + "probe again."
      }
      return Reason(
        "\(who) has acknowledged the entries up to index \(progress.match), and Raft assumes that its disk still has them. So "
          + "\(name) does not look for a conflict before that index."
          + (lost ?? ""), ["\(index) ≤ \(progress.match)"])
    }
    return Reason("The rejection is stale: it answers an earlier append, not the latest one that \(name) sent to \(who).")
  }
}
