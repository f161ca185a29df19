import Raft
import RaftSimulation

extension Explainer {
  func fastTrack(_ decision: Decision, of node: NodeID, _ before: NodeStateSummary? = nil) -> Sentence? {
    switch decision {
    case .fastProposed(let index, let content, let attempt):
      let again = attempt > 1 ? " (attempt \(attempt))" : ""
      var value = quoted(content)
      // A mutant may reuse an identifier, so prefer the value that the client proposed.
      for case .requested(_, let asked) in happened where attempt == 1 && !settings.mutants.isEmpty { value = asked.phrase }
      return Sentence(
        node, "proposes \(value) for index \(index)\(recipients(of: node, isRetry: attempt > 1).map { " to \($0)" } ?? "")\(again)",
        .selfApproved, attempt > 1 ? .l1 : .l6)
    case .classicProposed(let leader, let reason): return classicProposed(node, leader ?? noNode, reason)
    case .slotFilled(let index, let content, _, _, _):
      return slotFilled(node, index, content, isVoted: false)
    case .fastProposalRepeated(let index, let content):
      return Sentence(node, "resends its proposal of \(quoted(content)) for index \(index) to all nodes", .selfApproved, .l1)
    case .slotReplaced(let index, let content, let leader):
      let winner =
        leader == node
        ? "as the leader, it has put another value there" : "\(nodeName(leader)), \(leaderTitle(leader)), has put another value there"
      return Sentence(node, "discards \(quoted(content)) from slot \(index): \(winner)", .selfApproved, .r7)
    case .slotTaken(let index, let held, let proposed): return slotTaken(node, index, held, proposed, isVoted: false)
    case .slotRefused(let index, let content, let reason): return slotRefused(node, index, content, reason)
    case .fastVoteSent(let leader, _, let first, let last):
      let who = leader == node ? "votes" : "sends \(nodeName(leader)) its \(first < last ? "votes" : "vote")"
      return Sentence(node, "\(who) for \(indexRange(first, last))", .selfApproved, .l4)
    case .fastVoteCounted(let index, let voter, let content, let votesForContent, let votes, let voters):
      let who = voter == node ? "its own vote" : "\(nodeName(voter))'s vote"
      if before?.isJoint == true {
        let news = voter == node ? "notes that it has" : "learns that \(nodeName(voter)) has"
        return Sentence(
          node, "\(news) \(quoted(content)) at index \(index); the configuration is joint, so it does not wait for votes", .selfApproved,
          .r14)
      }
      let tally = CountedVotes(index: index, content: content, votesForContent: votesForContent, votes: votes, voters: voters)
      let toCommit: Int = needed(of: voters).toCommit
      let share: String =
        votesForContent > toCommit ? "\(votesForContent) votes, \(toCommit) needed" : "\(votesForContent) of the \(toCommit) needed"
      let blocked = hindrance(to: tally, of: node).map { "; \(words(for: $0))" } ?? ""
      return Sentence(
        node,
        "counts \(who) for \(quoted(content)) at index \(index) (\(share))\(blocked)",
        .selfApproved, .r4)
    case .fastVoteIgnored(let voter, let index, let reason):
      let who = voter == node ? "its own" : "\(nodeName(voter))'s"
      return Sentence(node, "ignores \(who) vote at index \(index): \(ignored(reason, index))", .refused, .r2)
    case .proposalSettled(let outcome): return settled(node, outcome)
    default: return nil
    }
  }

  func slotFilled(
    _ node: NodeID, _ index: LogIndex, _ content: ContentID, isVoted: Bool,
    _ before: NodeStateSummary? = nil
  ) -> Sentence {
    let vote =
      isVoted
      ? before?.isLearner == true ? " and reports it to the leader" : " and votes for it"
      : before?.leader == noNode ? ", but cannot vote until it knows the leader" : ""
    return Sentence(node, "stores \(quoted(content)) in slot \(index)\(vote)", .selfApproved, .r2)
  }

  /// Where the node's proposals went in this event, if any were sent. A node that yields sends its retries to the leader only.
  func recipients(of node: NodeID, isRetry: Bool) -> String? {
    let receivers: [NodeID] = circumstances.sent.filter { $0.kind == .fastProposal && $0.link.from == node }.map(\.link.to)
    let counts: [NodeID: Int] = Dictionary(receivers.map { ($0, 1) }, uniquingKeysWith: +)
    let most: [NodeID] = counts.keys.filter { counts[$0] == counts.values.max() }
    return receivers.isEmpty ? nil : isRetry && most.count == 1 ? "\(nodeName(most[0])) only" : "all nodes"
  }

  func slotTaken(_ node: NodeID, _ index: LogIndex, _ held: ContentID, _ proposed: ContentID, isVoted: Bool) -> Sentence {
    if held == proposed {
      let vote = isVoted ? " and repeats its vote" : ""
      return Sentence(node, "already has \(quoted(held)) in slot \(index)\(vote)", .selfApproved, .l4)
    }
    let vote = isVoted ? "votes for \(quoted(held)), which is already in slot \(index)," : "keeps \(quoted(held)) in slot \(index)"
    return Sentence(node, "\(vote) and rejects \(quoted(proposed))", .selfApproved, .r2)
  }

  private func slotRefused(_ node: NodeID, _ index: LogIndex, _ content: ContentID, _ reason: SlotRefusal) -> Sentence {
    let what = "rejects \(quoted(content)) for index \(index)"
    return switch reason {
    case .covered(_, by: content):
      Sentence(node, "already has \(quoted(content)) at index \(index) from the leader", .leaderApproved, .r2)
    case .covered(let last, by: .none): Sentence(node, "\(what): its log already reaches index \(last)", .refused, .r2)
    case .covered(_, let other): Sentence(node, "\(what): the leader has put \(quoted(other)) there", .refused, .r2)
    case .gateClosed(let lastLeaderTerm, let term):
      Sentence(
        node, "\(what): its log ends in term \(lastLeaderTerm), so it has no entry from the leader of term \(term) yet", .refused, .r2)
    case .beyondWindow(let last): Sentence(node, "\(what): its window of slots ends at index \(last)", .refused, .l5)
    }
  }

  private func classicProposed(_ node: NodeID, _ leader: NodeID, _ reason: ClassicReason) -> Sentence {
    let what =
      switch leader {
      case noNode: "cannot propose"
      case node: "takes the classic track as the leader"
      default: "forwards the proposal to \(nodeName(leader)) on the classic track"
      }
    return switch reason {
    case .off: Sentence(node, "\(what): fast proposals are switched off", .neutral, .r17)
    case .gateClosed: Sentence(node, "\(what): it has no entry from the current term yet", .neutral, .r2)
    case .windowFull: Sentence(node, "\(what): its window of slots is full", .neutral, .l5)
    case .proposalsFull(let countMax):
      Sentence(node, "\(what): it has reached its limit of \(counted(countMax, "pending fast proposal"))", .neutral, .l1)
    case .confChange: Sentence(node, "\(what): membership changes never use the fast track", .neutral, .r13)
    case .contention(let quiet, let caution):
      Sentence(
        node,
        "\(what): it tries the fast track after \(counted(caution, "uncontended proposal")) in a row, and has had \(quiet) so "
          + "far",
        .neutral, .l1)
    case .noLeader: Sentence(node, "\(what): it does not know of a leader", .refused)
    }
  }

  private func ignored(_ reason: FastVoteRefusal, _ index: LogIndex) -> String {
    switch reason {
    case .notVoter: "the sender is not a voter"
    case .repeated: "only a node's first vote counts"
    case .outOfRange: isCommitted(index) ? "that index is already committed" : "that index is beyond the window"
    }
  }

  /// Whether the index was committed by the end of the event.
  func isCommitted(_ index: LogIndex) -> Bool { commits[index].map { $0.event <= eventNumber } ?? false }

  private func settled(_ node: NodeID, _ outcome: FastOutcome) -> Sentence {
    switch outcome {
    case .committed(let content, let index):
      Sentence(node, "learns that its proposal \(quoted(content)) is committed at index \(index)", .neutral, .l1)
    case .reproposed(let content, let from, let to):
      Sentence(node, "lost index \(from) to another value and moves its proposal \(quoted(content)) to index \(to)", .selfApproved, .l1)
    case .unknown(let content, let index):
      Sentence(node, "cannot tell whether \(quoted(content)) was committed: index \(index) is covered by a snapshot", .refused, .l1)
    }
  }
}
