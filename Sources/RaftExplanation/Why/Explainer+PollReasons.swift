import Raft
import RaftSimulation

/// What a candidate's count of votes means.
extension Explainer {
  func polled(_ node: NodeID, _ preVote: Bool, _ count: QuorumCount) -> Reason {
    let name = nodeName(node)
    let has = count.words { half, side in
      let place = count.outgoing == nil ? "" : " in the \(side) half"
      return "\(counted(half.agreeing.count, "grant")) and \(counted(half.opposing.count, "refusal"))\(place)"
    }
    return Reason(
      "\(name) \(holds([.refusalCountsAsGrant]) ? "has" : "counts") \(has). \(argument(node, preVote, count)) \(outcome(node, preVote, count))",
      count.comparisons)
  }

  /// Why so many votes make a leader.
  private func argument(_ node: NodeID, _ preVote: Bool, _ count: QuorumCount) -> String {
    if preVote { return "These answers are no votes: each says only how a node would vote, and a node may say yes to several." }
    if count.outgoing == nil {
      return claim(
        "Any two quorums of \(QuorumSize.classic(voters: count.incoming.voters.count)) share a voter, who votes once a term, so at most one candidate gets there.",
        by: .elections,
        disks: .votes(nil, termOfElection(at: node)))
    }
    let end = "a quorum of each half: then no candidate of the old or of the new members alone can win beside it."
    guard let mutant = mutant(amongst: .elections) else { return "The configuration is joint, so it needs \(end)" }
    return "The configuration is joint. \(switchedOff(mutant)) With that rule it would need \(end)"
  }

  /// The term that a candidate stands for.
  private func termOfElection(at node: NodeID) -> Term {
    for case .decision(node, .campaignStarted(let term, preVote: false, _)) in happened { return term }
    return circumstances.standing(of: node)?.term ?? 0
  }

  /// What comes of the count, as this core counts.
  private func outcome(_ node: NodeID, _ preVote: Bool, _ count: QuorumCount) -> String {
    let name = nodeName(node)
    // On the fast track the candidate's own report is one of those that decide what is recovered (rule R10).
    let waitsForItself = settings.fastPath && !preVote && !count.agreeing.contains(node) && holds([.ledBeforeOwnVoteDurable])
    let missing = count.missing("grant")
    guard isWon(count) else {
      if count.isOutOfReach { return "The refusals leave no quorum for it: this election is lost." }
      return "It waits for \(missingHere(count) ?? missing ?? "more grants")."
    }
    if preVote { return "That is enough to start an election." }
    if waitsForItself { return "That is a quorum. \(name) is elected once its own vote is on its disk." }
    return missing.map { "So \(name) is elected here, where it would have to wait for \($0)." } ?? "That is a quorum: \(name) is elected."
  }

  /// What is missing for a core that counts the halves of a joint configuration otherwise; nil for one that counts them as the rule says.
  private func missingHere(_ count: QuorumCount) -> String? {
    if !holds([.electionByUnion]) {
      let voters = Set(count.halves.flatMap(\.voters))
      return counted(QuorumSize.classic(voters: voters.count) - count.agreeing.count, "more grant") + ", from either half"
    }
    return holds([.electionByIncomingHalf]) ? nil : QuorumCount(incoming: count.incoming).missing("grant")
  }

  /// Whether the votes are enough for a core with these mutants.
  private func isWon(_ count: QuorumCount) -> Bool {
    if !holds([.electionByIncomingHalf]) { return count.incoming.isReached }
    if holds([.electionByUnion]) { return count.isReached }
    let voters = Set(count.halves.flatMap(\.voters))
    return count.agreeing.count >= QuorumSize.classic(voters: voters.count)
  }
}
