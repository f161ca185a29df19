import Raft
import RaftSimulation

extension Explainer {
  /// - Parameter before: the node's state before the decision, if known.
  func election(_ decision: Decision, of node: NodeID, _ before: NodeStateSummary?) -> Sentence? {
    switch decision {
    case .roleChanged(let role, let term, let leader): return roleChanged(node, role, term, leader ?? noNode, before)
    case .campaignStarted(let term, let preVote, let last):
      let verb = preVote ? "starts a pre-vote for term \(term)" : "campaigns for term \(term)"
      return Sentence(node, "\(verb); its \(log) \(logEnd(last))", .election, preVote ? .preVote : .r8)
    case .voteGranted(let candidate, let term, let preVote, let candidateLast, let ownLast, let hints):
      return voteGranted(node, candidate, term, preVote, candidateLast, ownLast, hints)
    case .voteRefused(let candidate, let term, _, .leaseNotExpired(let ticks), _, _):
      return Sentence(
        node, "ignores \(nodeName(candidate))'s request for term \(term): \(lease(of: node, ticks, before))", .refused,
        .leaderLease)
    case .voteRefused(let candidate, let term, let preVote, let reason, let candidateLast, let ownLast):
      let what = preVote ? "refuses \(nodeName(candidate)) its pre-vote for" : "refuses \(nodeName(candidate)) its vote for"
      let (why, rule): (String, Rule) = (reason.phrase(voter: node, candidate: candidate, candidateLast, ownLast), reason.rule)
      return Sentence(node, "\(what) term \(term): \(why)", .refused, rule)
    case .pollCounted(let voter, let granted, let preVote, let count):
      let answer = granted ? preVote ? "pre-vote" : "vote" : preVote ? "pre-vote refusal" : "refusal"
      let who = voter == node ? "its own" : "\(nodeName(voter))'s"
      let end = !count.isReached && count.isOutOfReach ? "; it can no longer win" : ""
      return Sentence(
        node, "counts \(who) \(answer): \(ballots(count))\(end)", .election,
        count.outgoing == nil ? .r1 : .jointQuorums)
    default: return nil
    }
  }

  /// `2 for, 0 against, 2 needed`, once for each half of the configuration.
  private func ballots(_ count: QuorumCount) -> String {
    count.words(joinedBy: "; ") { half, name in
      let place = count.outgoing == nil ? "" : "\(name) voters: "
      return "\(place)\(half.agreeing.count) for, \(half.opposing.count) against, \(half.needed) needed"
    } + (count.outgoing == nil ? "" : "; \(halvesWords)")
  }

  /// How the halves of a joint configuration are combined, which mutants change.
  private var halvesWords: String {
    if !holds([.electionByUnion]) { return "here a majority of both groups together is enough" }
    return holds([.electionByIncomingHalf]) ? "it needs a majority of both" : "here the new voters alone are enough"
  }

  private func voteGranted(
    _ node: NodeID, _ candidate: NodeID, _ term: Term, _ preVote: Bool, _ candidateLast: EntryPosition, _ ownLast: EntryPosition,
    _ hints: Int
  ) -> Sentence {
    let who = candidate == node ? "itself" : nodeName(candidate)
    let what = preVote ? "grants \(who) its pre-vote for term \(term)" : "grants \(who) its vote for term \(term)"
    if candidate == node { return Sentence(node, "votes for itself in term \(term)", .election, .r8) }
    let comparison =
      "\(nodeName(candidate))'s \(log) "
      + "\(candidateLast == ownLast ? "is as up to date as its own" : "\(logEnd(candidateLast)), and its own \(logEnd(ownLast))")"
    if hints == 0 { return Sentence(node, "\(what): \(comparison)", .election, .r8) }
    let entries = hints == 1 ? "1 entry" : "\(hints) entries"
    return Sentence(node, "\(what) and reports \(entries) above index \(candidateLast.index)", .election, .r9)
  }

  /// Why a lease makes the node ignore a vote request.
  func lease(of node: NodeID, _ ticks: Int, _ before: NodeStateSummary?) -> String {
    let rest = "\(counted(ticks, "more tick"))"
    guard let before, before.leader != noNode else { return "it has recently heard from its leader, whose lease lasts \(rest)" }
    if before.leader == node { return "it is the leader of term \(before.term) and ignores vote requests as long as it leads" }
    return "it follows \(nodeName(before.leader)), whose lease lasts \(rest)"
  }
}

extension Explainer {
  private func roleChanged(_ node: NodeID, _ role: Role, _ term: Term, _ leader: NodeID, _ before: NodeStateSummary?) -> Sentence {
    switch role {
    case .leader: return Sentence(node, "becomes the leader of term \(term)", .election, .r1)
    case .candidate: return Sentence(node, "becomes a candidate in term \(term)", .election, .oneVote)
    case .preCandidate: return Sentence(node, "becomes a pre-candidate and stays in term \(term)", .election, .preVote)
    case .follower:
      let former = before.flatMap { leaving($0, term, leader) }
      if leader != noNode {
        return Sentence(
          node, former.map { "\($0): \(nodeName(leader)) is the leader of term \(term)" } ?? "follows \(nodeName(leader)) in term \(term)",
          .election,
          .terms)
      }
      if let before, before.term < term {
        let news = "it has seen term \(term)"
        return Sentence(
          node, former.map { "\($0): \(news)" } ?? "moves to term \(term) and does not know its leader yet", .election, .terms)
      }
      if let former { return Sentence(node, former, .election, before?.role == .leader ? nil : .r1) }
      let kind = before?.isLearner == true ? "learner" : "follower"
      return Sentence(node, "is a \(kind) in term \(term) with no known leader", .election)
    }
  }

  /// The role that a node gives up. Nil if it was a follower already.
  private func leaving(_ before: NodeStateSummary, _ term: Term, _ leader: NodeID) -> String? {
    let isOver = before.term < term || leader != noNode
    return switch before.role {
    case .follower: nil
    case .leader where isOver: "steps down as leader of term \(before.term)"
    case .leader: "steps down as leader of term \(before.term): it \(before.isVoter ? "cannot reach a quorum" : "is no longer a voter")"
    case .candidate: isOver ? "gives up its campaign for term \(before.term)" : "loses the election for term \(term)"
    case .preCandidate: isOver ? "gives up its pre-vote" : "loses the pre-vote and does not start an election"
    }
  }
}

extension VoteRefusal {
  fileprivate var rule: Rule {
    switch self {
    case .votedFor, .leaderKnown: .oneVote
    case .logNotUpToDate: .r8
    case .belowCompacted: .r12
    case .leaseNotExpired: .leaderLease
    case .staleTerm: .terms
    }
  }
}
