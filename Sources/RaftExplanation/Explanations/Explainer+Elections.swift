import Raft
import RaftSimulation

extension Explainer {
  /// The sentence for a decision about elections.
  ///
  /// - Parameter before: what the node was when it decided, as far as that is known.
  func election(_ decision: Decision, of node: NodeID, _ before: NodeStanding?) -> Sentence? {
    switch decision {
    case .roleChanged(let role, let term, let leader): return roleChanged(node, role, term, leader ?? noNode, before)
    case .campaignStarted(let term, let preVote, let last):
      let verb = preVote ? "asks whether it would win term \(term)" : "campaigns for term \(term)"
      return Sentence(node, "\(verb); its \(log) \(ending(last))", .election, preVote ? .preVote : .r8)
    case .voteGranted(let candidate, let term, let preVote, let candidateLast, let ownLast, let hints):
      return voteGranted(node, candidate, term, preVote, candidateLast, ownLast, hints)
    case .voteRefused(let candidate, let term, _, .leaseNotExpired(let ticks), _, _):
      return Sentence(
        node, "does not answer \(nodeName(candidate)), which asks for term \(term): \(lease(of: node, ticks, before))", .refused,
        .leaderLease)
    case .voteRefused(let candidate, let term, let preVote, let reason, let candidateLast, let ownLast):
      let what = preVote ? "tells \(nodeName(candidate)) not to campaign for" : "refuses \(nodeName(candidate)) its vote in"
      let (why, rule) = refusal(reason, candidate, candidateLast, ownLast)
      return Sentence(node, "\(what) term \(term): \(why)", .refused, rule)
    case .pollCounted(let voter, let granted, let preVote, let count):
      let answer = granted ? preVote ? "pre-vote" : "vote" : preVote ? "refusal of a pre-vote" : "refusal"
      let who = voter == node ? "its own" : "\(nodeName(voter))'s"
      let end = !count.isReached && count.isOutOfReach ? "; it cannot win any more" : ""
      return Sentence(
        node, "counts \(who) \(answer): \(ballots(count))\(end)", .election,
        count.outgoing == nil ? .r1 : .jointQuorums)
    default: return nil
    }
  }

  /// `2 for, 0 against, 2 needed`, or, with two halves, each with its own quorum.
  private func ballots(_ count: QuorumCount) -> String {
    count.words(joinedBy: "; ") { half, name in
      let place = count.outgoing == nil ? "" : "in the \(name) half "
      return "\(place)\(half.agreeing.count) for, \(half.opposing.count) against, \(half.needed) needed"
    } + (count.outgoing == nil ? "" : "; \(halvesWords)")
  }

  /// How the halves of a joint configuration elect together.
  private var halvesWords: String {
    if !holds([.electionByUnion]) { return "here a majority of both together is enough" }
    return holds([.electionByIncomingHalf]) ? "both halves have to agree" : "here the incoming half is enough"
  }

  private func voteGranted(
    _ node: NodeID, _ candidate: NodeID, _ term: Term, _ preVote: Bool, _ candidateLast: EntryPosition, _ ownLast: EntryPosition,
    _ hints: Int
  ) -> Sentence {
    let who = candidate == node ? "itself" : nodeName(candidate)
    let what = preVote ? "would vote for \(who) in term \(term)" : "grants \(who) its vote in term \(term)"
    if candidate == node { return Sentence(node, "votes for itself in term \(term)", .election, .r8) }
    let comparison = "\(nodeName(candidate))'s \(log) \(ending(candidateLast)), its own \(ending(ownLast))"
    if hints == 0 { return Sentence(node, "\(what): \(comparison)", .election, .r8) }
    let entries = hints == 1 ? "the 1 entry" : "the \(hints) entries"
    return Sentence(node, "\(what): \(comparison); reports \(entries) it holds above \(candidateLast.index)", .election, .r9)
  }

  private func refusal(
    _ reason: VoteRefusal, _ candidate: NodeID, _ candidateLast: EntryPosition, _ ownLast: EntryPosition
  ) -> (String, Rule?) {
    switch reason {
    case .votedFor(let other): ("it voted for \(other == candidate ? "it" : nodeName(other)) already", .oneVote)
    case .leaderKnown(let leader): ("it follows \(nodeName(leader)) already", .oneVote)
    case .logNotUpToDate: ("\(nodeName(candidate))'s \(log) \(ending(candidateLast)), its own \(ending(ownLast))", .r8)
    case .belowCompacted(let index): ("\(nodeName(candidate))'s log \(ending(candidateLast)), its own is cut up to \(index)", .r12)
    case .leaseNotExpired(let ticks): ("its leader's lease runs for \(counted(ticks, "more tick"))", .leaderLease)
    case .staleTerm: ("that term is over", .terms)
    }
  }

  /// Whose lease keeps a node from answering: its leader's, or, at a leader, its own.
  func lease(of node: NodeID, _ ticks: Int, _ before: NodeStanding?) -> String {
    let rest = "for \(counted(ticks, "more tick"))"
    guard let before, before.leader != noNode else { return "it heard from its leader, whose lease runs \(rest)" }
    if before.leader == node { return "it leads term \(before.term) itself, and its lease runs as long as it does" }
    return "it follows \(nodeName(before.leader)), whose lease runs \(rest)"
  }
}

extension Explainer {
  private func roleChanged(_ node: NodeID, _ role: Role, _ term: Term, _ leader: NodeID, _ before: NodeStanding?) -> Sentence {
    switch role {
    case .leader: return Sentence(node, "BECOMES LEADER of term \(term)", .election, .r1)
    case .candidate: return Sentence(node, "is a candidate in term \(term)", .election, .oneVote)
    case .preCandidate: return Sentence(node, "stays in term \(term) and asks first", .election, .preVote)
    case .follower:
      let former = before.flatMap { leaving($0, term, leader) }
      if leader != noNode {
        return Sentence(
          node, former.map { "\($0): \(nodeName(leader)) leads term \(term)" } ?? "follows \(nodeName(leader)) in term \(term)", .election,
          .terms)
      }
      if let before, before.term < term {
        let news = "it has heard of term \(term)"
        return Sentence(node, former.map { "\($0): \(news)" } ?? "enters term \(term), and does not know its leader yet", .election, .terms)
      }
      if let former { return Sentence(node, former, .election, before?.role == .leader ? nil : .r1) }
      let kind = before?.isLearner == true ? "learner" : "follower"
      return Sentence(node, "is a \(kind) in term \(term) and knows no leader", .election)
    }
  }

  /// What a node gives up that was no follower.
  private func leaving(_ before: NodeStanding, _ term: Term, _ leader: NodeID) -> String? {
    let isOver = before.term < term || leader != noNode
    return switch before.role {
    case .follower: nil
    case .leader where isOver: "leads no more, after term \(before.term)"
    case .leader: "leads no more, after term \(before.term): it \(before.isVoter ? "hears from no quorum" : "is no voter any more")"
    case .candidate: isOver ? "gives up its election of term \(before.term)" : "loses the election of term \(term)"
    case .preCandidate: isOver ? "starts no election" : "starts no election: a quorum would not vote for it"
    }
  }
}
