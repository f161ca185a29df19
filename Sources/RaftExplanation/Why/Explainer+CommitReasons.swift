import Raft
import RaftSimulation

/// Why a leader committed, by its numbers. Where they do not suffice, a rule is switched off.
extension Explainer {
  func committedClassic(_ name: String, _ first: LogIndex, _ to: LogIndex, _ count: QuorumCount, _ before: NodeStanding?) -> Reason {
    let held = count.words(joinedBy: ". ") { half, side in
      let place = count.outgoing == nil ? "" : " of the \(side) half"
      let verb = half.agreeing.count == 1 ? "has" : "have"
      return
        "\(nodeNames(half.agreeing)), \(half.agreeing.count) of \(half.voters.count) voters\(place), \(verb) \(name)'s log up to \(to) on disk, and "
        + quorumWords(half.needed, voters: half.voters.count)
    }
    let both = count.outgoing == nil ? "" : " Both halves of the joint configuration have to agree."
    let missing = shortfall(to, count).map { " \($0)" } ?? ""
    return Reason(
      "\(claim("\(held).", by: .acknowledgements, disks: .entries(count.agreeing, to)))\(both)\(missing) \(term(name, first, to, before))",
      count.comparisons)
  }

  /// What a leader does not wait for that counts otherwise than by a quorum of the voters.
  private func shortfall(_ to: LogIndex, _ count: QuorumCount) -> String? {
    guard let mutant = mutant(amongst: .quorums) else { return nil }
    let missing = count.missing("acknowledgement").map { "With that rule index \(to) would wait for \($0)." }
    return switchedOff(mutant) + (missing.map { " \($0)" } ?? "")
  }

  /// What the term of the last entry that is committed says.
  private func term(_ name: String, _ first: LogIndex, _ to: LogIndex, _ before: NodeStanding?) -> String {
    let all = indexes(first, to)
    if let before, let entry = commits[to]?.entry, entry.term < before.term, let mutant = mutant(amongst: [.olderTermsCommittedByCount]) {
      return
        "The entry at \(to) is of term \(entry.term), and \(name) leads term \(before.term), so a later leader may lack it. \(switchedOff(mutant)) With that "
        + "rule \(name) would wait until an entry of its own term is committed, and \(all) with it."
    }
    let own = "The entry at \(to) is of \(name)'s own term"
    if holds(anyGuard, disks: .all) { return "\(own), so no later leader can lack it, and with it \(all) is committed." }
    return "\(own), and with it \(all) is committed."
  }

  func committedFast(
    _ name: String, _ index: LogIndex, _ content: ContentID, _ holders: [NodeID], _ votesForContent: Int, _ quorum: Int,
    _ voters: Int
  ) -> Reason {
    let classic = QuorumSize.classic(voters: voters)
    let witnesses = classic + quorum - voters
    // With a broken rule of quorums the argument fails, and the text says so.
    let isSeen = witnesses >= QuorumSize.reports(grants: classic)
    let end =
      isSeen ? "a strict majority of the reports, so it must be recovered" : "no majority of the reports, so a later leader may miss it"
    let arithmetic = [
      "\(holders.count) \(holders.count >= quorum ? "≥" : "<") \(quorum)", "2·\(witnesses) \(isSeen ? ">" : "≤") \(classic)",
    ]
    let count = "\(nodeNames(holders)), \(holders.count) of \(voters) voters,"
    let own = votesForContent < holders.count ? ", or by \(name)'s decision" : ""
    let votes = "hold exactly \(quoted(content)) at \(index), by votes of this term\(own)"
    let below = "Everything below \(index) was committed before."
    guard holds(.fastVotes) || !holds([.classicQuorumCommitsFast]) else {
      return Reason(
        "\(name) counts \(count) for \(quoted(content)) at \(index), and \(fastQuorumWords(quorum, voters: voters)). "
          + claim("They \(votes). \(below)", by: .fastVotes), [arithmetic[0]])
    }
    let next =
      "The next leader hears from \(classic) voters at least, and \(classic) + \(quorum) − \(voters) = \(witnesses) of those hold \(quoted(content)): \(end)."
    return Reason(
      "\(count) \(votes), and \(fastQuorumWords(quorum, voters: voters)). \(below) \(isSeen ? claim(next, by: anyGuard, disks: .all) : next)",
      arithmetic)
  }
}
