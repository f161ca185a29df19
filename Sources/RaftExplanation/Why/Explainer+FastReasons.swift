import Raft
import RaftSimulation

extension Explainer {
  /// Explains the decisions of the fast track.
  ///
  /// - Parameter before: the node's state before the decision, if known.
  func fastReason(_ decision: Decision, _ node: NodeID, _ before: NodeStateSummary?) -> Reason? {
    let name = nodeName(node)
    switch decision {
    case .slotFilled(let index, let content, _, let lastLeaderTerm, let term) where lastLeaderTerm != term:
      return Reason(
        "\(name) stores \(quoted(content)) in slot \(index), although it may lack entries that the leader has: it is in term "
          + "\(term), but its last leader-approved entry is from term \(lastLeaderTerm). "
          + guarantee("A node in this state neither stores proposals nor votes.", by: [.voterGateAlwaysOpen]),
        ["\(lastLeaderTerm) ≠ \(term)"])
    case .slotFilled(let index, let content, _, let lastLeaderTerm, let term) where !holds([.slotOverwritten, .coveredSlotFilled]):
      return Reason(
        "\(name) stores \(quoted(content)) in slot \(index). "
          + guarantee(
            "\(name)'s slot \(index) was empty, and the first value to arrive stays there.", by: [.slotOverwritten, .coveredSlotFilled]),
        ["\(lastLeaderTerm) = \(term)"])
    case .slotFilled(let index, let content, let proposer, let lastLeaderTerm, let term):
      return Reason(
        "Slot \(index) was empty, so \(name) stores \(nodeName(proposer) == name ? "its own" : "\(nodeName(proposer))'s") "
          + "\(quoted(content)) there; the first value to arrive stays. Its last leader-approved entry is from the current term, "
          + "\(term), so its log is a prefix of the leader's\(voteWords(before)).", ["\(lastLeaderTerm) = \(term)"])
    case .slotTaken(let index, let held, let proposed):
      let same = held == proposed
      let end =
        same
        ? "It repeats its earlier answer."
        : "A node that changed its vote could be counted twice, so it answers with the value that it has."
      return Reason(
        "\(name) already has \(quoted(held)) in slot \(index), and a proposal never overwrites a slot. "
          + guarantee(end, by: [.votesForWhatIsProposed]))
    case .slotReplaced(let index, let content, let leader):
      return Reason(
        "\(leading(leader)), and it chose another value for index \(index). \(quoted(content).asSentence) was only "
          + "self-approved at \(name). If its proposer is still waiting, it will propose it again for another index.")
    case .slotRefused(let index, let content, let reason): return notInserted(name, index, content, reason)
    case .fastVoteCounted(let index, let voter, let content, _, _, _) where before?.isJoint == true:
      return Reason(
        "\(name) notes that \(nodeName(voter)) has \(quoted(content)) at index \(index). "
          + guarantee(
            "The fast track is closed, because in a joint configuration a fast quorum of all voters need not be one of both the "
              + "old and the new voters. \(name) does not wait for votes and appends the values it knows of at once.", by: .fastTrackGates))
    case .fastVoteCounted(let index, let voter, let content, let votesForContent, let votes, let voters):
      let tally = CountedVotes(index: index, content: content, votesForContent: votesForContent, votes: votes, voters: voters)
      return countedReason(tally, voter, node)
    case .fastVoteIgnored(let voter, let index, let reason): return notCounted(name, voter, index, reason)
    case .decided(let index, let content, let votesForContent, let votes, let ownSlot, let voters, let cause):
      return decided(name, index, choice(of: content, votesForContent, of: votes, ownSlot, name), votes, voters, cause)
    case .fastTrackOpened(let commit, let barrier):
      let what = barrier == 0 ? "Its no-op" : "The no-op at index \(barrier), which follows the last membership change,"
      let conditions =
        "\(what) is committed on the classic track (the commit index is \(commit)), no membership change is pending, and the "
        + "configuration is not joint. So a classic quorum shares \(name)'s log, and fast votes can count."
      return Reason(
        guarantee(conditions, by: .fastTrackGates), barrier == 0 ? [] : ["\(commit) \(commit >= barrier ? "≥" : "<") \(barrier)"])
    case .fastTrackClosed(let closure):
      return Reason(
        "\(name) may not count fast votes: \(closure.phrase). Until the fast track reopens, it decides each index without waiting "
          + "for votes.")
    default: return nil
    }
  }

  /// Whether a node that has stored a value can vote for it.
  private func voteWords(_ before: NodeStateSummary?) -> String {
    if before?.isLearner == true { return ". It is a learner, so its vote does not count" }
    return before?.leader == noNode
      ? ". It does not know the leader yet and will vote once it does" : ", and it may vote"
  }

  /// Whether this event resends the proposal.
  private func isRepeated(_ index: LogIndex, _ content: ContentID) -> Bool {
    happened.contains { if case .decision(_, .fastProposalRepeated(index, content)) = $0 { true } else { false } }
  }

  private func notInserted(_ name: String, _ index: LogIndex, _ content: ContentID, _ reason: SlotRefusal) -> Reason {
    switch reason {
    case .covered(let last, by: content):
      Reason(
        "The proposal is late. \(name) already has \(quoted(content)) from the leader, whose log it has up to index \(last), so "
          + "there is nothing to store or vote for.", ["\(index) ≤ \(last)"])
    case .covered(let last, _):
      Reason(
        "A proposal never replaces an entry from the leader, and \(name)'s log already reaches index \(last). "
          + "\(quoted(content).asSentence) is "
          + (isRepeated(index, content)
            ? "rejected. It is \(name)'s own proposal, and \(name) will learn the outcome once index \(index) is committed."
            : "rejected, and its proposer is notified."),
        ["\(index) ≤ \(last)"])
    case .gateClosed(let lastLeaderTerm, let term):
      Reason(
        "\(name) must not vote, because it may lack entries that the leader has: it is in term \(term), but its last "
          + "leader-approved entry is from term \(lastLeaderTerm). The classic track has to catch it up first.",
        ["\(lastLeaderTerm) ≠ \(term)"])
    case .beyondWindow(let last):
      Reason("\(name) only fills slots up to index \(last), so that they cannot pile up.", ["\(index) > \(last)"])
    }
  }

  private func notCounted(_ name: String, _ voter: NodeID, _ index: LogIndex, _ reason: FastVoteRefusal) -> Reason {
    switch reason {
    case .notVoter: Reason("Only voters count, and \(nodeName(voter)) is not a voter in \(name)'s configuration.")
    case .repeated: Reason("\(nodeName(voter)) has already voted at index \(index), and only its first vote counts.")
    case .outOfRange:
      isCommitted(index)
        ? Reason("Index \(index) is already committed, so there is nothing left to count.")
        : Reason("Index \(index) is beyond the window, and \(name) does not count votes that far ahead.")
    }
  }

  /// Why the leader chose this value. Its own slot counts toward the choice even before its own vote does.
  private func choice(of content: ContentID, _ votesForContent: Int, of votes: Int, _ ownSlot: ContentID, _ name: String) -> String {
    if votes == 0 {
      return ownSlot.isNone
        ? "there are no votes, so it appends a no-op" : "no vote has arrived, and its own slot has \(quoted(ownSlot))"
    }
    let share = "\(quoted(content)) has \(votesForContent) of the \(counted(votes, "vote")) cast"
    if ownSlot.isNone { return "\(share), and no value has more (ties go to the lowest identifier)" }
    return
      "\(share). \(name)'s own vote is not counted yet, but the value in its slot, \(quoted(ownSlot)), counts toward the "
      + "choice. No value has more (ties go to the lowest identifier)"
  }

  private func decided(_ name: String, _ index: LogIndex, _ choice: String, _ votes: Int, _ voters: Int, _ cause: DecisionCause) -> Reason {
    switch cause {
    case .quorum(let quorum):
      return Reason(
        "\(votes) of the \(voters) voters have voted at index \(index), and \(quorum) are enough to choose. "
          + "\(choice.asSentence). Choosing only puts the value in \(name)'s log. It commits when it has "
          + "\(QuorumSize.fast(voters: voters, broken: settings.mutants.broken)) votes or a classic quorum has appended it.",
        ["\(votes) ≥ \(quorum)"])
    case .overdue(let ticks):
      return Reason(
        "Index \(index) has waited \(counted(ticks, "tick")) for a quorum of votes. A leader does not wait forever, so \(name) "
          + "chooses now: \(choice)."
      )
    case .classicFollows:
      return Reason(
        "A classic entry has to be appended after index \(index), and a log cannot have gaps. So \(name) chooses now: \(choice).")
    case .askedAlone:
      return Reason(
        "A value that lost an earlier index was sent to \(name) only. No other node will vote for it, so \(name) chooses the "
          + "value for index \(index) at once: \(choice)."
      )
    case .fastTrackClosed:
      return Reason(
        "The fast track is closed, so votes cannot commit index \(index) and waiting would gain nothing. \(name) chooses at "
          + "once: \(choice).")
    }
  }
}
