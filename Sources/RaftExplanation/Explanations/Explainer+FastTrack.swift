import Raft
import RaftSimulation

extension Explainer {
  func fastTrack(_ decision: Decision, of node: NodeID, _ before: NodeStanding? = nil) -> Sentence? {
    switch decision {
    case .fastProposed(let index, let content, let attempt):
      let again = attempt > 1 ? " again, for the \(ordinal(attempt)) time" : ""
      var value = quoted(content)
      // Where a rule is off, the name may be that of an earlier value too.
      for case .requested(_, let asked) in happened where attempt == 1 && !settings.mutants.isEmpty { value = asked.quoted }
      return Sentence(
        node, "proposes \(value)\(again) straight to all nodes, aimed at index \(index)", .selfApproved, attempt > 1 ? .l1 : .l6)
    case .classicProposed(let leader, let reason): return classicProposed(node, leader ?? noNode, reason)
    case .slotFilled(let index, let content, _, let lastLeaderTerm, let term):
      return slotFilled(node, index, content, lastLeaderTerm, term, isVoted: false)
    case .fastProposalRepeated(let index, let content):
      return Sentence(node, "sends its proposal \(quoted(content)) for index \(index) to all nodes again", .selfApproved, .l1)
    case .slotReplaced(let index, let content, let leader):
      let winner =
        leader == node
        ? "it has placed another value there as the leader" : "\(nodeName(leader)), \(whichLeads(leader)), has placed another value there"
      return Sentence(node, "gives up \(quoted(content)), which it held self-approved in slot \(index): \(winner)", .selfApproved, .r7)
    case .slotTaken(let index, let held, let proposed): return slotTaken(node, index, held, proposed, isVoted: false)
    case .slotRefused(let index, let content, let reason): return slotRefused(node, index, content, reason)
    case .fastVoteSent(let leader, _, let first, let last):
      let who = leader == node ? "votes" : "tells \(nodeName(leader)) what it holds: votes"
      return Sentence(node, "\(who) at \(indexes(first, last))", .selfApproved, .l4)
    case .fastVoteCounted(let index, let voter, let content, let votesForContent, let votes, let voters):
      let who = voter == node ? "its own vote" : "\(nodeName(voter))'s vote"
      if before?.isJoint == true {
        let news = voter == node ? "notes that it holds" : "hears that \(nodeName(voter)) holds"
        return Sentence(
          node, "\(news) \(quoted(content)) at \(index); the configuration is joint, so it waits for no votes", .selfApproved, .r14)
      }
      let tally = CountedVotes(index: index, content: content, votesForContent: votesForContent, votes: votes, voters: voters)
      let idle = hindrance(to: tally, of: node).map { "; \(words(for: $0))" } ?? ""
      return Sentence(
        node,
        "counts \(who) at \(index) for \(quoted(content)): \(votesForContent) of \(voters) for \(quoted(content)), \(votes) voted\(idle)",
        .selfApproved, .r4)
    case .fastVoteIgnored(let voter, let index, let reason):
      let who = voter == node ? "its own" : "\(nodeName(voter))'s"
      return Sentence(node, "does not count \(who) vote at \(index): \(ignored(reason, index))", .refused, .r2)
    case .proposalSettled(let outcome): return settled(node, outcome)
    default: return nil
    }
  }

  func slotFilled(
    _ node: NodeID, _ index: LogIndex, _ content: ContentID, _ lastLeaderTerm: Term, _ term: Term, isVoted: Bool,
    _ before: NodeStanding? = nil
  ) -> Sentence {
    let vote =
      isVoted
      ? before?.isLearner == true ? ", and says so to its leader" : ", and votes for it"
      : before?.leader == noNode ? ", and tells nobody yet, since it knows no leader" : ""
    if !holds([.slotOverwritten, .coveredSlotFilled]) {
      return Sentence(node, "stores \(quoted(content)) at \(index), self-approved\(vote)", .selfApproved, .r2)
    }
    let gate =
      lastLeaderTerm == term
      ? "finds index \(index) free and its log current (term \(term))"
      : "finds index \(index) free, though its log ends in term \(lastLeaderTerm) and the term is \(term)"
    return Sentence(
      node,
      "\(gate): stores \(quoted(content)) there, self-approved\(vote)",
      .selfApproved, .r2)
  }

  func slotTaken(_ node: NodeID, _ index: LogIndex, _ held: ContentID, _ proposed: ContentID, isVoted: Bool) -> Sentence {
    if held == proposed {
      let vote = isVoted ? ": votes for it once more" : ""
      return Sentence(node, "holds \(quoted(held)) at \(index) already\(vote)", .selfApproved, .l4)
    }
    let vote = isVoted ? "votes for \(quoted(held)), which it keeps at \(index)," : "keeps \(quoted(held)) at \(index)"
    return Sentence(node, "\(vote) and does not take \(quoted(proposed))", .selfApproved, .r2)
  }

  private func slotRefused(_ node: NodeID, _ index: LogIndex, _ content: ContentID, _ reason: SlotRefusal) -> Sentence {
    let what = "does not store \(quoted(content)) at \(index)"
    return switch reason {
    case .covered(_, by: content):
      Sentence(node, "has \(quoted(content)) at \(index) already: its leader has placed it there", .leaderApproved, .r2)
    case .covered(let last, by: .none): Sentence(node, "\(what): its leader-approved log reaches \(last)", .refused, .r2)
    case .covered(_, let other): Sentence(node, "\(what): its leader has placed \(quoted(other)) there", .refused, .r2)
    case .gateClosed(let lastLeaderTerm, let term):
      Sentence(node, "\(what): its last leader-approved entry is of term \(lastLeaderTerm), the term is \(term)", .refused, .r2)
    case .beyondWindow(let last): Sentence(node, "\(what): its window ends at \(last)", .refused, .l5)
    }
  }

  private func classicProposed(_ node: NodeID, _ leader: NodeID, _ reason: ClassicReason) -> Sentence {
    let what =
      switch leader {
      case noNode: "cannot propose"
      case node: "proposes as the leader"
      default: "hands the proposal to \(nodeName(leader)) (classic track)"
      }
    return switch reason {
    case .off: Sentence(node, "\(what): no fast proposals", .neutral, .r17)
    case .gateClosed: Sentence(node, "\(what): its last leader-approved entry is not of the current term", .neutral, .r2)
    case .windowFull: Sentence(node, "\(what): its window is full", .neutral, .l5)
    case .proposalsFull(let countMax):
      Sentence(node, "\(what): \(countMax) of its fast proposals may be under way at a time, and no more", .neutral, .l1)
    case .confChange: Sentence(node, "\(what): membership changes never go fast", .neutral, .r13)
    case .contention(let quiet, let caution):
      Sentence(
        node,
        "\(what): it tries the fast track after \(counted(caution, "proposal")) in a row that met nobody else's, and has made \(quiet) so far",
        .neutral, .l1)
    case .noLeader: Sentence(node, "\(what): it knows no leader", .refused)
    }
  }

  private func ignored(_ reason: FastVoteRefusal, _ index: LogIndex) -> String {
    switch reason {
    case .notVoter: "it is no voter of the leader's configuration"
    case .repeated: "the first one counts"
    case .outOfRange: isCommitted(index) ? "\(index) is committed already" : "\(index) is beyond the window"
    }
  }

  /// Whether an index was committed before, or in, the event that is told of.
  func isCommitted(_ index: LogIndex) -> Bool { commits[index].map { $0.event <= eventNumber } ?? false }

  private func settled(_ node: NodeID, _ outcome: FastOutcome) -> Sentence {
    switch outcome {
    case .committed(let content, let index):
      Sentence(node, "knows that its proposal \(quoted(content)) is committed at \(index)", .neutral, .l1)
    case .reproposed(let content, let from, let to):
      Sentence(node, "lost index \(from) to another value: its proposal \(quoted(content)) now aims at \(to)", .selfApproved, .l1)
    case .unknown(let content, let index):
      Sentence(node, "cannot learn what became of \(quoted(content)): a snapshot hides index \(index)", .refused, .l1)
    }
  }
}
