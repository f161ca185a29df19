import Raft
import RaftSimulation

extension Explainer {
  /// Why something came to nothing, or to little.
  func consequenceReason(_ fact: Fact) -> Reason? {
    switch fact {
    case .progressed(let leader, let follower, let from, let to): return progressed(nodeName(leader), nodeName(follower), from, to)
    case .denied(let node, let denial): return denied(node, denial)
    case .unneeded(let node, .answer(let role, let term)): return Reason(uncounted(node, role, term).reason)
    case .unneeded(let node, .refusal(let index, let follower, let progress)): return unheeded(node, index, follower, progress)
    case .unneeded(let node, .acknowledgement):
      return Reason(
        "A leader counts such answers to learn which nodes are up and what they hold. \(nodeName(node)) leads no more, so the answer changes nothing."
      )
    case .forgot(let node, let leader, leaseTicks: nil): return Reason(forgot(node, leader))
    case .transferGivenUp(let node, let successor, _):
      return Reason(
        "While \(nodeName(node)) hands over it takes no proposals. So it waits for \(nodeName(successor)) for an election timeout at most, and then "
          + "takes them again.\(unaware(node))")
    case .forgot(let node, let leader, let ticks?):
      return Reason(
        "\(nodeName(node)) would not have voted as long as \(nodeName(leader))'s lease ran, for \(counted(ticks, "more tick")). Now it follows nobody, and may vote for the next node that asks, or start an election "
          + "itself.")
    case .unneeded(_, .membership):
      return Reason("The change goes through the log like any other, and is applied by all. Afterwards the members are the same as before.")
    case .transferReplaced(let node, let former):
      return Reason(
        "\(nodeName(node)) hands over to one node at a time. The newer order counts, so \(nodeName(former)) is no longer helped to take over."
      )
    case .unneeded(let node, .entries(let commit)):
      return Reason(
        "The entries end at or below \(nodeName(node))'s commit index \(commit). What is committed never changes, so it only says how far it is."
      )
    case .passedOn(let node, let leader, let errand):
      let what =
        switch errand {
        case .proposal: "append to the log"
        case .read: "say how far the log was committed when the read began"
        case .transfer: "hand leadership over"
        }
      return Reason(
        "\(nodeName(node)) does not lead. Only the leader may \(what), and "
          + "\(nodeName(node)) takes \(nodeName(leader)) for it.")
    case .confirming(let node, let index):
      return Reason(
        "\(nodeName(node)) may have a successor without knowing it. So it notes its commit index, \(index), and sends heartbeats: once a quorum has "
          + "answered, it led when the read began, and nothing newer was committed then.")
    case .writeWaits(let node, let write, let waiting):
      return Reason(
        "\(nodeName(node)) holds \(write.phrase) in memory. "
          + claim("Until that is on its disk a crash would take it back, so every message that promises it waits too.", by: .durability)
          + " Its disk is slow: persist \(node) lets the oldest of \(counted(waiting, "write")) through.")
    case .persisted(let node, let write, _) where crashesBeforeWriting(node):
      return Reason("It is the turn of \(write.phrase), but \(nodeName(node)) crashes before that is on its disk.")
    case .persisted(let node, let write, _) where write.isEmpty:
      return Reason(
        "Some answers of \(nodeName(node)), also those to itself, wait until all that was to be written before them is on its disk. This time there was "
          + "nothing new to write, so they go on at once.")
    case .persisted(let node, let write, _) where !write.promises && write.hardState?.incarnation ?? 0 > 0:
      return Reason(
        "\(nodeName(node)) counts its starts, and the number is a part of the name of each value that it proposes. So no name is given twice, crashes or not."
      )
    case .persisted(let node, let write, _) where !write.promises:
      return Reason(
        "\(nodeName(node)) keeps its commit index so that it knows sooner, after a restart, how far the log is committed. It promises nothing by it to others."
      )
    case .persisted(let node, let write, let waiting): return Reason(persisted(node, write, waiting))
    case .leaseOverrun(let overrun): return Reason(overran(overrun))
    default: return nil
    }
  }

  /// What it means to a node without a lease to forget its leader.
  private func forgot(_ node: NodeID, _ leader: NodeID) -> String {
    let (name, who) = (nodeName(node), nodeName(leader))
    let vote =
      circumstances.standing(of: node)?.isVoter == false
      ? "\(name) has no vote"
      : "No lease keeps \(name) from voting, so it would have voted in a later term as well while it followed \(who)"
    return "\(vote). It only forgets where to send proposals and reads, and learns that again from the next message of a leader."
  }

  /// How another leader could be elected while a lease ran.
  private func overran(_ overrun: LeaseOverrun) -> String {
    let leader = nodeName(overrun.leader)
    let way =
      switch overrun.way {
      case .restarts(let voters):
        "A lease is kept in memory only. \(nodeNames(voters)) had been restarted, did not know of it any more, and voted for \(leader) in term "
          + "\(overrun.term)."
      case .transfer:
        "But a node that is told to take over may be elected at once, even while a lease runs, and so \(leader) was in term \(overrun.term)."
      case .time:
        "That rests on clocks and on messages that arrive in time: \(leader) was elected in term \(overrun.term) all the same."
      }
    return
      "A leader that answers by its lease takes for granted that nobody else is elected before the lease ends. \(way) Reads that ask a quorum are never of "
      + "the past."
  }

  private func progressed(_ leader: String, _ follower: String, _ from: ProgressMark, _ to: ProgressMark) -> Reason {
    let sends =
      switch to.state {
      case .probe: "\(leader) is not sure where the logs part, so it sends one message at a time until \(follower) accepts one"
      case .replicate: "\(leader) sends entries without waiting for each answer, from \(to.next) on"
      case .snapshot: "\(follower) lacks what \(leader) has cut from its log, so \(leader) sends a snapshot and nothing else"
      }
    if to.match > from.match {
      let knows = holds(.acknowledgements) ? "knows now" : "takes it now"
      return Reason(
        "\(leader) \(knows) that \(follower)'s log is its own up to \(to.match). Before, that was \(from.match). \(sends).",
        ["\(to.match) > \(from.match)"])
    }
    if to.next < from.next {
      return Reason(
        "\(follower) refused what \(leader) had sent, so \(leader) steps back from \(from.next) and tries \(to.next). \(sends).",
        ["\(to.next) < \(from.next)"])
    }
    return Reason("\(follower)'s log is known to be \(leader)'s up to \(to.match). \(sends).")
  }

  private func denied(_ node: NodeID, _ denial: Denial) -> Reason {
    let name = nodeName(node)
    let leadsOn = circumstances.standing(of: node)?.role == .leader ? ", and \(name) leads on" : ""
    return switch denial {
    case .noLeader(let term):
      Reason(
        "Proposals and reads go through the leader. \(name) knows none in term \(term), and keeps nothing for later: the client has to ask again once \(name) has "
          + "heard from one.")
    case .handingOver(let successor):
      Reason(
        "\(nodeName(successor)) has to have all of \(name)'s log before it can be elected. New entries would keep it behind, so \(name) takes none until the "
          + "transfer has ended.")
    case .promotionUnapplied(let leader):
      Reason(
        "\(nodeName(leader)) counts \(name) as a voter already. But \(name) has not applied that change yet, and goes by the members that it knows. It starts no "
          + "election until then.")
    case .removed:
      Reason("\(name) was removed from the membership and leads on only until another leader is elected. It appends nothing new.")
    case .tailFull(let bytes, let committed, let isHeld, let proposed, let bytesMax):
      Reason(
        "Entries that wait to be committed and applied take memory. \(name) has \(bytes) bytes of them and may have \(bytesMax). This proposal has \(proposed), so "
          + "it is dropped, and may be made again later." + unapplied(name, committed, of: bytes, isHeld: isHeld),
        bytes + proposed > bytesMax ? ["\(bytes) + \(proposed) > \(bytesMax)"] : [])
    case .learner(let learner):
      Reason("\(nodeName(learner)) copies the log but has no vote, so nobody would count it in a quorum, and it cannot be elected.")
    case .unappliedChange(let applied, let commit):
      Reason(
        "\(name) knows of a committed membership change that it has not applied. It would be elected by the old members, who may not be a quorum any more.",
        ["\(applied) < \(commit)"])
    case .stranger(node):
      Reason("\(name) knows itself as no member. Nobody would count votes for it.")
    case .stranger(let stranger), .successorUnknown(let stranger):
      Reason(
        "\(nodeName(stranger)) is no member for \(name): it was \(wasMember(stranger) ? "removed" : "never added"). \(name) neither counts it nor hands over to it."
      )
    case .leads(let term):
      Reason(
        "\(name) was elected in term \(term). "
          + (successor(of: node).map { "\($0) So it takes itself for the leader, and starts no election." } ?? "There is nothing to win."))
    case .installing: Reason("\(name)'s log changes when the snapshot is on its disk. Until then it cannot say truly how far its log goes.")
    case .underWay(let successor): Reason("\(name) brings \(nodeName(successor)) up to date already. Asking again changes nothing.")
    case .followsItself(let term):
      Reason(
        "\(name) was elected in term \(term), and a term has one leader at most. A leader follows nobody, so there is nobody to forget.")
    case .forgetsNobody:
      Reason("\(name) follows nobody, so there is nobody to forget.")
    case .leaseHolds:
      Reason(
        "A leader that answers reads by lease takes for granted that its followers elect nobody else meanwhile. So \(name) keeps to its leader."
      )
    case .snapshotCurrent(let index): Reason("A new snapshot would hold the same as the one at \(index).")
    case .noVoterLeft(let index):
      Reason(
        "The change at \(index) is committed and applied like any entry. But without a voter nobody could be elected or commit anything, not even the change that "
          + "adds a voter. So all nodes leave the membership as it is\(leadsOn). To end a cluster, turn its nodes off.")
    case .halted:
      Reason("\(name) saw what can never be while the rules hold and disks keep what they have acknowledged. It takes nothing any more.")
    case .logLost, .committedDiffers, .acknowledgedBeyond: loss(name, denial)
    }
  }

  /// What of a leader's full tail is committed, and what holds it up.
  private func unapplied(_ name: String, _ committed: UInt64, of bytes: UInt64, isHeld: Bool) -> String {
    if committed == 0 { return "" }
    let share = committed == bytes ? "All of them" : "\(committed) of them"
    let end = isHeld ? " It is held up: apply \(name.dropFirst()) on lets it continue." : ""
    return " \(share) are committed, but \(name)'s application has not taken them yet.\(end)"
  }

  /// Why a message does not fit what a node holds: nobody sends a wrong one, but a disk has lost what others rely on.
  private func loss(_ name: String, _ denial: Denial) -> Reason {
    switch denial {
    case .logLost(let commit, let last, let fault):
      Reason(
        (fault.map {
          "The message is sound: \(name) had acknowledged all up to \(commit). But \($0.words(in: eventNumber)). The leader relies on the acknowledgement, and sends nothing older "
            + "again. Only a leader that is elected later asks anew what \(name) holds."
        } ?? "\(name) takes over no commit index that its own log does not reach."), ["\(commit) > \(last)"])
    case .committedDiffers(let index, let leader, let faults):
      Reason(
        "What is committed never changes, so \(name) keeps its own entry at \(index). \(nodeName(leader)) was elected without it. "
          + (faults.isEmpty
            ? claim("No leader lacks what is committed.", by: anyGuard)
            : "The rules forbid that, but they rest on disks: \(faults.map { $0.words(in: eventNumber) }.joined(separator: ", and "))."))
    case .acknowledgedBeyond(let index, let last, let follower, let fault):
      Reason(
        "The message is sound: \(nodeName(follower)) has what \(name) once sent. But \(name)'s own log ends at \(last)"
          + (fault.map { ": \($0.deed(in: eventNumber))." } ?? "."), ["\(index) > \(last)"])
    default: Reason("\(name) refuses it.")
    }
  }

  /// Why a leader does not step back for a refusal.
  private func unheeded(_ node: NodeID, _ index: LogIndex, _ follower: NodeID, _ progress: ProgressMark) -> Reason {
    let (name, who) = (nodeName(node), nodeName(follower))
    if progress.state != .snapshot && index <= progress.match {
      let lost = fault(of: .of(follower)).map {
        " But \($0.deed(in: eventNumber)). \(name) cannot know that, and sends nothing older again. Only a leader that is elected later asks anew."
      }
      return Reason(
        "\(who) had acknowledged all up to \(progress.match), and a disk keeps what it has acknowledged. So \(name) does not look for the place where the logs part before that."
          + (lost ?? ""), ["\(index) ≤ \(progress.match)"])
    }
    return Reason("The refusal answers a message that is not the last one \(name) sent to \(who). What \(name) has sent since counts.")
  }
}
