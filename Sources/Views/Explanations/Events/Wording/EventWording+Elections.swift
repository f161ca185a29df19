import Raft
import Runs
import Simulation
import TextFormats

extension EventWording {
  func causeOfElection(_ name: String) -> String {
    switch facts.first {
    case .campaignAsked?: "\(name) was asked to start an election."
    case .ticked?: "\(name) has not heard from a leader for an election timeout."
    case .delivered(let item)? where item.message.kind == .timeoutNow:
      "\(nodeName(item.sender)) told \(name) to start an election, in order to transfer leadership."
    case .delivered?, .persisted?: "\(name) has won the pre-vote."
    default: "\(name) starts an election."
    }
  }

  func roleChanged(_ node: NodeID, _ role: Role, _ term: Term, _ leader: NodeID?) -> Line {
    let name: String = nodeName(node)
    return switch role {
    case .leader:
      line(node, "becomes the leader of term \(term)", .election, .r1).about(.newLeader)
        .inGeneral("A quorum voted for \(name) in term \(term), so no other node can win that term.")
    case .candidate:
      line(node, "becomes a candidate in term \(term)", .election)
        .because("\(causeOfElection(name)) \(name) moves to term \(term) and votes for itself.")
    case .preCandidate:
      line(node, "becomes a pre-candidate and stays in term \(term)", .election, .preVote)
        .because(causeOfElection(name))
    case .follower: follows(node, term, leader, was: before ?? NodeStateSummary(role: .follower, term: term))
    }
  }

  private func follows(_ node: NodeID, _ term: Term, _ leader: NodeID?, was: NodeStateSummary) -> Line {
    let name: String = nodeName(node)
    guard was.term == term && leader == nil else {
      let former: String? =
        switch was.role {
        case .follower: nil
        case .leader: "steps down as leader of term \(was.term)"
        case .candidate: "gives up its campaign for term \(was.term)"
        case .preCandidate: "gives up its pre-vote"
        }
      let news: String = leader.map { "\(nodeName($0)) has won term \(term)" } ?? "it has seen term \(term)"
      let plain: String =
        leader.map { "follows \(nodeName($0)) in term \(term)" } ?? "moves to term \(term), with no known leader yet"
      return line(node, former.map { "\($0): \(news)" } ?? plain, .election, was.term < term ? .terms : nil)
        .because(
          "\(name) was \(was.phrase) and received a message from term \(term).\(was.term < term ? " It adopts the higher term." : "")"
        )
        .inGeneral(leader == nil ? "" : "Only a leader sends this kind of message, and each term has at most one leader.")
    }
    let hasLostQuorum: Bool = facts.contains { if case .decision(node, .quorumLost) = $0 { true } else { false } }
    return switch was.role {
    case .leader where hasLostQuorum:
      line(node, "steps down as leader of term \(term): it has not heard from a quorum", .election, .checkQuorum)
    case .leader:
      line(node, "steps down as leader of term \(term): it is no longer a voter", .election)
    case .candidate: line(node, "loses the election for term \(term)", .election, .r1)
    case .preCandidate: line(node, "loses the pre-vote and does not start an election", .election, .r1)
    case .follower:
      line(node, "is \(was.phrase) with no known leader", .election)
        .because("Neither a node's role nor its leader is stored on disk.")
    }
  }

  func voteGranted(
    _ node: NodeID, _ candidate: NodeID, _ term: Term, _ preVote: Bool, _ last: EntryPosition, _ own: EntryPosition, _ hints: Int
  ) -> Line {
    let name: String = nodeName(node)
    let who: String = nodeName(candidate)
    let rest: String =
      hints > 0
      ? " and reports \(counted(hints, "entry", "entries"))"
        + (settings.mutants.broken.contains(.slotsCountAsLog) ? "" : " after index \(last.index)")
      : ": \(who)'s \(explainer.log) \(last == own ? "is as up to date as \(name)'s" : "\(logEnd(last)), and \(name)'s \(logEnd(own))")"
    let report: String = hints > 0 ? " The reports let a new leader recover values that were committed on the fast track." : ""
    let verdict: String = last.isUpToDate(with: own) ? "is at least as up to date" : "is less up to date and may lack committed entries"
    return line(node, "grants \(who) its \(preVote ? "pre-vote" : "vote") for term \(term)\(rest)", .election, hints > 0 ? .r9 : .r8)
      .because("The candidate's \(explainer.log) \(verdict).")
      .inGeneral(
        preVote
          ? "A pre-vote is not binding." : "A node votes once per term, and never for a candidate whose log is behind its own.\(report)"
      )
      .comparing([Self.compare(last, own)])
  }

  func voteRefused(
    _ node: NodeID, _ candidate: NodeID, _ term: Term, _ preVote: Bool, _ reason: VoteRefusal, _ last: EntryPosition, _ own: EntryPosition
  ) -> Line {
    var text: String =
      "refuses \(nodeName(candidate))'s \(preVote ? "pre-vote" : "vote") request for term \(term): "
      + reason.phrase(voter: node, candidate: candidate, last, own)
    switch reason {
    case .votedFor, .leaderKnown, .staleTerm, .belowCompacted: return line(node, text, .refused, reason.rule)
    case .logNotUpToDate:
      return line(node, text, .refused, reason.rule).because("The candidate may lack committed entries.").comparing([
        Self.compare(last, own)
      ])
    case .leaseNotExpired(let ticks) where before?.leader == noNode:
      text = "a leader's lease may depend on it for \(counted(ticks, "more tick"))"
      return line(node, "ignores \(nodeName(candidate))'s request for term \(term): \(text)", .refused, .timedLease)
        .because("A node waits for an election timeout after its last heartbeat, and after a restart.")
    case .leaseNotExpired(let ticks):
      text =
        before?.leader == node
        ? "it is the leader of term \(before?.term ?? 0), and check-quorum is on"
        : "it follows \(before.map { nodeName($0.leader) } ?? "a leader"), whose lease lasts \(counted(ticks, "more tick"))"
      return line(node, "ignores \(nodeName(candidate))'s request for term \(term): \(text)", .refused, .leaderLease)
    }
  }

  private static func compare(_ one: EntryPosition, _ other: EntryPosition) -> String {
    "(term \(one.term), index \(one.index)) \(one.isUpToDate(with: other) ? "≥" : "<") (term \(other.term), index \(other.index))"
  }

  func pollCounted(_ node: NodeID, _ voter: NodeID, _ granted: Bool, _ preVote: Bool, _ count: QuorumCount) -> Line {
    let name: String = nodeName(node)
    let isJoint: Bool = count.outgoing != nil
    let answer: String = granted ? preVote ? "pre-vote" : "vote" : preVote ? "pre-vote refusal" : "refusal"
    // Only a voter's first reply is counted, so check whether the tally includes this reply before choosing the verb.
    let isInTally: Bool = (granted ? count.agreeing : count.opposing).contains(voter)
    let verb: String = !isInTally ? "does not count" : claims.details.isEmpty ? "counts" : "has already counted"
    var ballots: String = count.words(joinedBy: "; ") { half, voter in
      "\(isJoint ? "\(voter)s: " : "")\(half.agreeing.count) for, \(half.opposing.count) against, \(half.needed) needed"
    }
    if isJoint {
      ballots +=
        explainer.isOff(.electionByUnion)
        ? "; with the rule off, one combined majority is enough"
        : explainer.isOff(.electionByIncomingHalf) ? "; with the rule off, only the new voters count" : "; it needs a majority of both"
    }
    let isLost: Bool = !count.isReached && count.isOutOfReach
    let isElected: Bool = facts.contains { if case .decision(node, .roleChanged(.leader, _, _)) = $0 { !preVote } else { false } }
    let isQuorumBroken: Bool = settings.mutants.contains(where: Assumptions(.r1, .jointQuorums).areBroken)
    let outcome: String =
      switch count.missing(preVote ? "pre-vote" : "vote") {
      case let missing? where isElected: "\(name) is elected, although a correct node would wait for \(missing)."
      case _ where isLost: "Too many voters have refused, so the \(preVote ? "pre-vote" : "election") is lost."
      case let missing?: "\(isQuorumBroken ? "A correct node would need" : "\(name) needs") \(missing)."
      case nil where preVote: "That is enough to start an election."
      // With the fast track, a candidate also waits for its own vote, because recovery needs the entries reported in that vote (rule R10).
      case nil: isElected ? "\(name) has a quorum, so it is elected." : "\(name) has a quorum, and can lead once its own vote is on disk."
      }
    let text: String = "\(verb) \(whose(voter, at: node)) \(answer): \(ballots)\(isLost ? "; it can no longer win" : "")"
    return line(node, text, .election, isJoint ? .jointQuorums : .r1)
      .because(outcome)
      .inGeneral(preVote ? "" : "Any two quorums share a voter, and each voter votes once per term, so at most one candidate can win.")
      .comparing(count.comparisons)
  }

  /// Describes a split vote, as in `no candidate can win term 1: S1 has 2 votes, S2 has 2 votes; 3 are needed`.
  func voteSplit(_ split: SplitVote) -> Line {
    let isJoint: Bool = split.shares.contains { $0.count.outgoing != nil }
    let shares: [String] = split.shares.map { share in
      let halves: String = share.count.words { half, voter in
        "\(half.agreeing.count) of the \(half.needed) votes it needs from the \(voter)s"
      }
      return "\(nodeName(share.candidate)) has \(isJoint ? halves : counted(share.count.agreeing.count, "vote"))"
    }
    let needed: String = isJoint ? "" : split.shares.prefix(1).map { "; \($0.count.incoming.needed) are needed" }.joined()
    let text: String = "no candidate can win \(split.contest): \(shares.joined(separator: isJoint ? "; " : ", "))\(needed)"
    return line(nil, text, .election, isJoint ? .jointQuorums : .oneVote)
  }

  func campaignStarted(_ node: NodeID, _ term: Term, _ preVote: Bool, _ last: EntryPosition) -> Line {
    let text: String = "\(preVote ? "starts a pre-vote" : "campaigns") for term \(term); its \(explainer.log) \(logEnd(last))"
    return line(node, text, .election, preVote ? .preVote : facts.hasTick ? .electionTimeout : nil).about(preVote ? nil : .campaign)
      .because(causeOfElection(nodeName(node)))
  }

  func quorumLost(_ node: NodeID, _ count: QuorumCount) -> Line {
    let heard: String = count.words(joinedBy: ", ") { half, voter in
      count.outgoing == nil
        ? "only \(half.agreeing.count) of \(half.voters.count) voters"
        : "\(half.agreeing.count) of the \(half.voters.count) \(voter)s (\(half.needed) needed)"
    }
    return line(node, "loses its quorum: it has heard from \(heard)", .fault, .checkQuorum)
      .comparing(count.comparisons)
  }

  func transferStarted(_ node: NodeID, _ to: NodeID) -> Line {
    line(node, "starts transferring leadership to \(nodeName(to))", .election, .leadershipTransfer)
      .because("The transfer is abandoned if it takes longer than an election timeout.")
  }

  func transferRefused(_ node: NodeID, _ to: NodeID, _ reason: TransferRefusal) -> Line {
    if let rejection = reason.rejection(of: to) { return rejected(node, rejection) }
    return reason == .noLeader
      ? line(node, "drops the transfer request: it does not know of a leader", .refused, .throughLeader)
      : line(node, "is already the leader, so there is nothing to transfer", .refused)
  }

  func leaseGivenUp(_ node: NodeID, _ leader: NodeID, _ ticks: Int) -> Line {
    line(node, "forgets that \(nodeName(leader)) is the leader and may now vote for another node", .election, .leaderLease)
      .because("It gives up \(nodeName(leader))'s lease, which had \(counted(ticks, "tick")) left.")
  }

  func transferGivenUp(_ node: NodeID, _ successor: NodeID, _ ticks: Int) -> Line {
    abandons(node, successor, ", which did not take over within \(counted(ticks, "tick"))")
      .because("A leader appends no proposals during a transfer, so it waits at most one election timeout.")
  }

  func abandons(_ node: NodeID, _ successor: NodeID, _ clause: String) -> Line {
    line(node, "abandons the transfer to \(nodeName(successor))\(clause)", .refused, .leadershipTransfer)
  }
}

extension NodeStateSummary {
  /// The node's role and term as a noun phrase, such as `the leader of term 2` or `a learner in term 2`.
  var phrase: String {
    role == .leader ? "the leader of term \(term)" : "a \(role == .follower && isLearner ? "learner" : role.word) in term \(term)"
  }
}
