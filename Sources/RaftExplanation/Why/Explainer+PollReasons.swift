import Raft
import RaftSimulation

/// Explains a candidate's vote count.
extension Explainer {
  func polled(_ node: NodeID, _ preVote: Bool, _ count: QuorumCount) -> Reason {
    let name = nodeName(node)
    let has = count.words { half, side in
      let place = count.outgoing == nil ? "" : " from the \(side) voters"
      return "\(counted(half.agreeing.count, preVote ? "pre-vote" : "vote")) and \(counted(half.opposing.count, "refusal"))\(place)"
    }
    return Reason(
      "\(name) \(holds([.refusalCountsAsGrant]) ? "has" : "counts") \(has). \(argument(node, preVote, count)) "
        + "\(outcome(node, preVote, count))",
      count.comparisons)
  }

  /// Why a quorum of votes is enough.
  private func argument(_ node: NodeID, _ preVote: Bool, _ count: QuorumCount) -> String {
    if preVote { return "Pre-votes are not binding: each only says how a node would vote, and a node may grant several." }
    if count.outgoing == nil {
      return guarantee(
        "Any two quorums of \(QuorumSize.classic(voters: count.incoming.voters.count)) share a voter, and each voter votes once "
          + "per term, so at most one candidate can win.",
        by: .elections,
        disks: .votes(nil, termOfElection(at: node)))
    }
    let end = "a majority of both the old and the new voters, so that neither group can elect another leader by itself."
    guard let mutant = mutant(among: .elections) else { return "The configuration is joint, so it needs \(end)" }
    return "The configuration is joint. \(switchedOff(mutant)) With that rule, it would need \(end)"
  }

  private func termOfElection(at node: NodeID) -> Term {
    for case .decision(node, .campaignStarted(let term, preVote: false, _)) in happened { return term }
    return circumstances.standing(of: node)?.term ?? 0
  }

  /// The result of the count, taking mutants into account.
  private func outcome(_ node: NodeID, _ preVote: Bool, _ count: QuorumCount) -> String {
    let name = nodeName(node)
    // On the fast track the candidate's own report is needed for recovery (R10).
    let waitsForItself = settings.fastPath && !preVote && !count.agreeing.contains(node) && holds([.ledBeforeOwnVoteDurable])
    let missing = count.missing("vote")
    guard isWon(count) else {
      if count.isOutOfReach { return "Too many voters have refused, so the election is lost." }
      return "It needs \(missingHere(count) ?? missing ?? "more votes")."
    }
    if preVote { return "That is enough to start an election." }
    if waitsForItself { return "That is a quorum. \(name) becomes the leader once its own vote is on disk." }
    return missing.map { "So \(name) is elected, although a correct node would wait for \($0)." }
      ?? "That is a quorum, so \(name) is elected."
  }

  /// The votes still needed by a mutant that miscounts a joint configuration. Nil for a correct core.
  private func missingHere(_ count: QuorumCount) -> String? {
    if !holds([.electionByUnion]) {
      let voters = Set(count.halves.flatMap(\.voters))
      return counted(QuorumSize.classic(voters: voters.count) - count.agreeing.count, "more vote") + " from either group"
    }
    return holds([.electionByIncomingHalf]) ? nil : QuorumCount(incoming: count.incoming).missing("vote")
  }

  /// Whether the votes are enough, taking mutants into account.
  private func isWon(_ count: QuorumCount) -> Bool {
    if !holds([.electionByIncomingHalf]) { return count.incoming.isReached }
    if holds([.electionByUnion]) { return count.isReached }
    let voters = Set(count.halves.flatMap(\.voters))
    return count.agreeing.count >= QuorumSize.classic(voters: voters.count)
  }
}
