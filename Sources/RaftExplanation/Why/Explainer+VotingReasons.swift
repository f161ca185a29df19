import Raft
import RaftSimulation

extension Explainer {
  /// Why a vote was requested, granted, refused or counted.
  ///
  /// - Parameter before: the node's state before the decision, if known.
  func votingReason(_ decision: Decision, _ node: NodeID, _ before: NodeStateSummary?) -> Reason? {
    let name = nodeName(node)
    switch decision {
    case .campaignStarted(let term, let preVote, let last):
      let how =
        preVote
        ? "It raises its term only if a quorum would vote for it."
        : "It raises its term, so that votes from the old one cannot count, and votes for itself."
      let comparison = "Voters compare its \(log), which \(logEnd(last)), with their own"
      return Reason(
        "\(causeOfElection(at: node)) It asks for votes in term \(term). \(how) \(comparison)"
          + (settings.fastPath && holds([.slotsCountAsLog]) ? ". Entries in slots do not make a log newer." : "."))
    case .voteGranted(let candidate, let term, let preVote, let candidateLast, let ownLast, let hints):
      return granted(node, candidate, term, preVote, candidateLast, ownLast, hints)
    case .voteRefused(let candidate, _, _, .leaseNotExpired(let ticks), _, _):
      let lease = name + lease(of: node, ticks, before).dropFirst("it".count)
      return Reason(
        "\(nodeName(candidate)) asks for votes, but \(lease). During a lease a node neither votes nor adopts a new term, so a "
          + "leader that can reach a quorum is not deposed.", before?.leader == node ? [] : ["\(counted(ticks, "tick")) left"])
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
    let off = mutant(among: [.logsNotCompared]).map { "\(switchedOff($0)) With that rule, \(name) would refuse." } ?? ""
    let verdict =
      isUpToDate
      ? "The candidate's log is at least as up to date: \(Self.words(for: candidateLast, upToDateWith: ownLast))."
      : "The candidate's log is older and may lack committed entries. \(off)"
    let promise =
      preVote
      ? "A pre-vote is not binding: it only says how the node would vote."
      : guarantee("\(name) has not voted for another node in term \(term).", by: .votes, disks: .votes(node, term))
    return Reason(
      "\(who)'s \(log) \(logEnd(candidateLast)), and \(name)'s \(logEnd(ownLast)). \(verdict) \(promise)"
        + (preVote ? "" : report(hints, above: candidateLast.index)), [comparison(candidateLast, isUpToDate ? "≥" : "<", ownLast)])
  }

  /// What a voter reports with its vote, on the fast track.
  private func report(_ hints: Int, above index: LogIndex) -> String {
    let entries = counted(hints, "entry", "entries")
    if settings.fastPath && !holds(.reports) {
      return " With its vote it reports \(entries). " + guarantee("That is everything it has above index \(index).", by: .reports)
    }
    return hints == 0
      ? "" : " With its vote it reports everything it has above index \(index) (\(entries)), because any such entry may be committed."
  }

  /// Why a log is at least as up to date as another.
  private static func words(for last: EntryPosition, upToDateWith other: EntryPosition) -> String {
    if last == other { return last.index == 0 ? "both are empty" : "both end with the same entry" }
    if last.term > other.term { return "its last entry has a higher term" }
    return "its last entry has the same term and a higher index"
  }

  private func refused(
    _ name: String, _ candidate: NodeID, _ term: Term, _ reason: VoteRefusal, _ candidateLast: EntryPosition, _ ownLast: EntryPosition
  ) -> Reason {
    let who = nodeName(candidate)
    switch reason {
    case .votedFor(let other):
      return Reason(
        "A node votes once per term, and \(name) has already voted for \(nodeName(other) == name ? "itself" : nodeName(other)) in "
          + "term \(term).", ["1 vote per term"])
    case .leaderKnown(let leader):
      return Reason("\(nodeName(leader)) has already won term \(term), and \(name) knows it, so another vote could not change anything.")
    case .logNotUpToDate:
      return Reason(
        "The candidate's log is older and may lack committed entries: \(who)'s \(log) \(logEnd(candidateLast)), and \(name)'s "
          + "\(logEnd(ownLast)).", [comparison(candidateLast, "<", ownLast)])
    case .belowCompacted(let index):
      return Reason(
        "\(name) has compacted its log up to index \(index), so it could not report the entries that the candidate lacks. "
          + "\(who)'s log \(logEnd(candidateLast)).",
        ["\(candidateLast.index) < \(index)"])
    case .leaseNotExpired(let ticks):
      return Reason("\(name) has recently heard from a leader, whose lease lasts \(counted(ticks, "more tick")).")
    case .staleTerm: return Reason("Term \(term) is over: \(name) is already in a higher one.")
    }
  }

  private func lost(_ name: String, _ count: QuorumCount) -> Reason {
    let heard = count.words { half, side in
      "\(half.agreeing.count) of the \(half.voters.count) " + (count.outgoing == nil ? "voters, including itself," : "\(side) voters")
    }
    let needed = count.halves.map { "\($0.needed)" }.joined(separator: " and ")
    return Reason(
      "\(name) heard from \(heard) within an election timeout, but needs \(needed) to commit anything. The others may have "
        + "elected a new leader, so it steps down.", count.comparisons)
  }

  private func comparison(_ one: EntryPosition, _ relation: String, _ other: EntryPosition) -> String {
    "(term \(one.term), index \(one.index)) \(relation) (term \(other.term), index \(other.index))"
  }
}
