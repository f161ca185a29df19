import Raft
import RaftSimulation

extension Explainer {
  /// Why the fast track did what it did.
  ///
  /// - Parameter before: what the node was when it decided, as far as that is known.
  func fastReason(_ decision: Decision, _ node: NodeID, _ before: NodeStanding?) -> Reason? {
    let name = nodeName(node)
    switch decision {
    case .slotFilled(let index, let content, _, let lastLeaderTerm, let term) where lastLeaderTerm != term:
      return Reason(
        "\(name)'s last leader-approved entry is of term \(lastLeaderTerm), and its term is \(term), so it may lack what the leader has. It stores "
          + "\(quoted(content)) at \(index) all the same. "
          + claim("A node in this state stores nothing, and does not vote.", by: [.voterGateAlwaysOpen]),
        ["\(lastLeaderTerm) ≠ \(term)"])
    case .slotFilled(let index, let content, _, let lastLeaderTerm, let term) where !holds([.slotOverwritten, .coveredSlotFilled]):
      return Reason(
        "\(name) stores \(quoted(content)) at \(index). "
          + claim("\(name) held nothing at \(index), and what it takes there first stays.", by: [.slotOverwritten, .coveredSlotFilled]),
        ["\(lastLeaderTerm) = \(term)"])
    case .slotFilled(let index, let content, let proposer, let lastLeaderTerm, let term):
      return Reason(
        "\(name)'s last leader-approved entry is of term \(lastLeaderTerm), and its term is \(term): it shares the leader's log so far"
          + "\(voteWords(before)). It held nothing at \(index), so it takes \(nodeName(proposer) == name ? "its own" : "\(nodeName(proposer))'s") \(quoted(content)) there and keeps it: the "
          + "first that comes stays.", ["\(lastLeaderTerm) = \(term)"])
    case .slotTaken(let index, let held, let proposed):
      let same = held == proposed
      let end = same ? "It says again what it said before." : "A vote that changed could count twice, so it answers with what it holds."
      return Reason(
        "\(name) holds \(quoted(held)) at \(index) already, and a slot is never overwritten by a proposal. "
          + claim(end, by: [.votesForWhatIsProposed]))
    case .slotReplaced(let index, let content, let leader):
      return Reason(
        "\(leading(leader)), so it decides what stands at \(index): another value. \(name) had only approved \(quoted(content)) itself. A proposer that still "
          + "waits for that value sends it again, for another index.")
    case .slotRefused(let index, let content, let reason): return notInserted(name, index, content, reason)
    case .fastVoteCounted(let index, let voter, let content, _, _, _) where before?.isJoint == true:
      return Reason(
        "\(nodeName(voter)) holds \(quoted(content)) at \(index), and \(name) notes it. "
          + claim(
            "The configuration is joint. A fast quorum of the union is none of each half, so the fast track stays closed. \(name) waits for no votes there: it "
              + "places what it knows of at once.", by: .fastTrackGates))
    case .fastVoteCounted(let index, let voter, let content, let votesForContent, let votes, let voters):
      let tally = CountedVotes(index: index, content: content, votesForContent: votesForContent, votes: votes, voters: voters)
      return countedReason(tally, voter, node)
    case .fastVoteIgnored(let voter, let index, let reason): return notCounted(name, voter, index, reason)
    case .decided(let index, let content, let votesForContent, let votes, let ownSlot, let voters, let cause):
      return decided(name, index, choice(of: content, votesForContent, of: votes, ownSlot, name), votes, voters, cause)
    case .fastTrackOpened(let commit, let barrier):
      let what = barrier == 0 ? "Its own no-op" : "The barrier at \(barrier) behind the last membership change"
      let conditions =
        "\(what) is committed on the classic track (commit is \(commit)), no membership change waits, and the configuration is not joint. "
        + "So a classic quorum shares \(name)'s log, and votes may count."
      return Reason(
        claim(conditions, by: .fastTrackGates), barrier == 0 ? [] : ["\(commit) \(commit >= barrier ? "≥" : "<") \(barrier)"])
    case .fastTrackClosed(let closure):
      return Reason("\(name) may not count fast votes: \(closure.words). Until it opens again \(name) decides each index alone.")
    default: return nil
    }
  }

  /// What the vote of a node is worth that stores a value.
  private func voteWords(_ before: NodeStanding?) -> String {
    if before?.isLearner == true { return ". It is a learner, so it has no vote that counts" }
    return before?.leader == noNode
      ? ". But it knows no leader whom it could tell, and votes once it has heard from one" : ", and its vote may count"
  }

  /// Whether a node sends its own proposal again in the event.
  private func isRepeated(_ index: LogIndex, _ content: ContentID) -> Bool {
    happened.contains { if case .decision(_, .fastProposalRepeated(index, content)) = $0 { true } else { false } }
  }

  private func notInserted(_ name: String, _ index: LogIndex, _ content: ContentID, _ reason: SlotRefusal) -> Reason {
    switch reason {
    case .covered(let last, by: content):
      Reason(
        "\(quoted(content)) has reached \(name) in the leader's log before, which \(name) has up to \(last). So this proposal comes late, and there is nothing to "
          + "store or to vote for.", ["\(index) ≤ \(last)"])
    case .covered(let last, _):
      Reason(
        "\(name)'s leader-approved log reaches \(last) and covers \(index). A proposal never replaces what a leader placed there. \(quoted(content)) is not "
          + (isRepeated(index, content)
            ? "taken. It is \(name)'s own: once \(index) is known to be committed, \(name) sees what became of it."
            : "taken, and its proposer is told."),
        ["\(index) ≤ \(last)"])
    case .gateClosed(let lastLeaderTerm, let term):
      Reason(
        "\(name)'s last leader-approved entry is of term \(lastLeaderTerm), but the term is \(term): it may lack what the leader has, so its "
          + "vote must not count. The classic track brings it up first.", ["\(lastLeaderTerm) ≠ \(term)"])
    case .beyondWindow(let last): Reason("\(name) keeps slots up to \(last) only, so that they cannot pile up.", ["\(index) > \(last)"])
    }
  }

  private func notCounted(_ name: String, _ voter: NodeID, _ index: LogIndex, _ reason: FastVoteRefusal) -> Reason {
    switch reason {
    case .notVoter: Reason("\(nodeName(voter)) is no voter of \(name)'s configuration. Only voters count.")
    case .repeated: Reason("\(nodeName(voter)) voted at \(index) before. Its first vote there counts, and no later one.")
    case .outOfRange:
      isCommitted(index)
        ? Reason("Index \(index) is committed already: there is nothing left to count.")
        : Reason("Index \(index) is beyond the window, and \(name) keeps no count so far ahead.")
    }
  }

  /// Why a leader chose this value. What its own slot holds counts like a vote for that, before its own vote has come.
  private func choice(of content: ContentID, _ votesForContent: Int, of votes: Int, _ ownSlot: ContentID, _ name: String) -> String {
    if votes == 0 {
      return ownSlot.isNone
        ? "nobody has voted there, so it puts an empty entry" : "no vote has come, and it holds \(quoted(ownSlot)) there itself"
    }
    let share = "\(quoted(content)) has \(votesForContent) of the \(votes) votes"
    if ownSlot.isNone { return "\(share), and no value has more (ties go to the lowest identifier)" }
    return
      "\(share). \(name)'s own vote has not come, but what it holds itself counts for the choice, and that is \(quoted(ownSlot)). No value has more (ties go "
      + "to the lowest identifier)"
  }

  private func decided(_ name: String, _ index: LogIndex, _ choice: String, _ votes: Int, _ voters: Int, _ cause: DecisionCause) -> Reason {
    switch cause {
    case .quorum(let quorum):
      return Reason(
        "\(votes) of \(voters) voters have told \(name) what they hold at \(index), and \(quorum) are a classic quorum. \(choice.asSentence). Deciding "
          + "only places the value in \(name)'s log: it is committed when \(QuorumSize.fast(voters: voters, broken: settings.mutants.broken)) vote for it, or a classic "
          + "quorum has appended it.", ["\(votes) ≥ \(quorum)"])
    case .overdue(let ticks):
      return Reason(
        "Index \(index) waited for \(counted(ticks, "tick")) without a quorum of votes. A decision is never put off for ever, so \(name) decides alone: \(choice)."
      )
    case .classicFollows:
      return Reason("A classic entry is about to go behind \(index), and a log has no gaps. So \(name) decides \(index) now: \(choice).")
    case .askedAlone:
      return Reason(
        "A value that had lost another index was sent to \(name) alone. Nobody else will vote for it, so \(name) decides \(index) at once: \(choice)."
      )
    case .fastTrackClosed:
      return Reason(
        "The fast track is closed, so no vote can commit \(index). Waiting would gain nothing, and \(name) decides at once: \(choice).")
    }
  }
}
