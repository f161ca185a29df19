import Raft
import RaftSimulation

extension Explainer {
  /// Why a vote was asked for, granted, refused or counted.
  ///
  /// - Parameter before: what the node was when it decided, as far as that is known.
  func votingReason(_ decision: Decision, _ node: NodeID, _ before: NodeStanding?) -> Reason? {
    let name = nodeName(node)
    switch decision {
    case .campaignStarted(let term, let preVote, let last):
      let how =
        preVote
        ? "It asks first and takes the new term only when a quorum would vote for it."
        : "It takes the next term, so that votes of the old one cannot count, and votes for itself."
      let comparison = "Voters compare its \(log), which \(ending(last)), with their own"
      return Reason(
        "\(causeOfElection(at: node)) It asks for term \(term). \(how) \(comparison)"
          + (settings.fastPath && holds([.slotsCountAsLog]) ? ". Self-approved entries do not make a log newer." : "."))
    case .voteGranted(let candidate, let term, let preVote, let candidateLast, let ownLast, let hints):
      return granted(node, candidate, term, preVote, candidateLast, ownLast, hints)
    case .voteRefused(let candidate, _, _, .leaseNotExpired(let ticks), _, _):
      let lease = name + lease(of: node, ticks, before).dropFirst("it".count)
      return Reason(
        "\(nodeName(candidate)) asks for votes, but \(lease). Until then it neither votes nor takes the new term, so that nobody deposes a "
          + "leader that a quorum can hear.", before?.leader == node ? [] : ["\(counted(ticks, "tick")) left"])
    case .voteRefused(let candidate, let term, _, let reason, let candidateLast, let ownLast):
      return refused(name, candidate, term, reason, candidateLast, ownLast)
    case .pollCounted(_, _, let preVote, let count): return polled(node, preVote, count)
    case .roleChanged(let role, let term, let leader): return changed(node, role, term, leader ?? noNode, before)
    case .quorumLost(let count): return lost(name, count)
    default: return nil
    }
  }

  private func granted(
    _ node: NodeID, _ candidate: NodeID, _ term: Term, _ preVote: Bool, _ candidateLast: EntryPosition, _ ownLast: EntryPosition,
    _ hints: Int
  ) -> Reason {
    let (name, who) = (nodeName(node), nodeName(candidate))
    let isUpToDate = candidateLast.isUpToDate(with: ownLast)
    let off = mutant(amongst: [.logsNotCompared]).map { "\(switchedOff($0)) With that rule \(name) would refuse." } ?? ""
    let verdict =
      isUpToDate
      ? "The candidate's is at least as up to date: \(Self.words(for: candidateLast, upToDateWith: ownLast))."
      : "The candidate's is older, and may lack what is committed. \(off)"
    let promise =
      preVote
      ? "This is no vote yet: it only says how it would vote."
      : claim("\(name) has voted for nobody else in term \(term).", by: .votes, disks: .votes(node, term))
    return Reason(
      "\(who)'s \(log) \(ending(candidateLast)), and \(name)'s own \(ending(ownLast)). \(verdict) \(promise)"
        + (preVote ? "" : report(hints, above: candidateLast.index)), [comparison(candidateLast, isUpToDate ? "≥" : "<", ownLast)])
  }

  /// What a voter reports with its vote, on the fast track.
  private func report(_ hints: Int, above index: LogIndex) -> String {
    let entries = counted(hints, "entry", "entries")
    if settings.fastPath && !holds(.reports) {
      return " With its vote it reports \(entries). " + claim("That is all it holds above \(index).", by: .reports)
    }
    return hints == 0 ? "" : " With its vote it reports all it holds above \(index): \(entries), since one may be committed."
  }

  /// By what a log is at least as up to date as another.
  private static func words(for last: EntryPosition, upToDateWith other: EntryPosition) -> String {
    if last == other { return last.index == 0 ? "both are empty" : "both end alike" }
    if last.term > other.term { return "its last entry has a higher term" }
    return "its last entry has the same term and a higher index"
  }

  private func refused(
    _ name: String, _ candidate: NodeID, _ term: Term, _ reason: VoteRefusal, _ candidateLast: EntryPosition, _ ownLast: EntryPosition
  ) -> Reason {
    let who = nodeName(candidate)
    switch reason {
    case .votedFor(let other):
      return Reason("\(name) gave its vote in term \(term) to \(nodeName(other)), and a node has one vote a term.", ["1 vote a term"])
    case .leaderKnown(let leader):
      return Reason("\(name) follows \(nodeName(leader)), which was elected in term \(term) already. Another vote could change nothing.")
    case .logNotUpToDate:
      return Reason(
        "\(who)'s \(log) \(ending(candidateLast)), \(name)'s own \(ending(ownLast)): the candidate's is older and may lack "
          + "what is committed.", [comparison(candidateLast, "<", ownLast)])
    case .belowCompacted(let index):
      return Reason(
        "\(name) has cut its log up to \(index) and could not report what it held there. \(who)'s log \(ending(candidateLast)).",
        ["\(candidateLast.index) < \(index)"])
    case .leaseNotExpired(let ticks):
      return Reason("\(name) heard from a leader lately. Its lease runs for \(counted(ticks, "more tick")).")
    case .staleTerm: return Reason("Term \(term) is over: \(name) has seen a higher one.")
    }
  }

  private func lost(_ name: String, _ count: QuorumCount) -> Reason {
    let heard = count.words { half, side in
      "\(half.agreeing.count) of \(half.voters.count) voters" + (count.outgoing == nil ? ", itself included," : " of the \(side) half")
    }
    let needed = count.halves.map { "\($0.needed)" }.joined(separator: " and ")
    return Reason(
      "\(name) heard from \(heard) within an election timeout. It cannot commit anything without \(needed), and others may have elected a "
        + "leader. So it stops leading.", count.comparisons)
  }

  private func comparison(_ one: EntryPosition, _ relation: String, _ other: EntryPosition) -> String {
    "(term \(one.term), index \(one.index)) \(relation) (term \(other.term), index \(other.index))"
  }
}
