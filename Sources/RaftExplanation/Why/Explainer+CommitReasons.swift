import Raft
import RaftSimulation

/// Why a leader committed. If the counts fall short, a rule is disabled.
extension Explainer {
  func committedClassic(_ name: String, _ first: LogIndex, _ to: LogIndex, _ count: QuorumCount, _ before: NodeStateSummary?) -> Reason {
    let held = count.words(joinedBy: ". ") { half, side in
      let place = count.outgoing == nil ? "" : "\(side) "
      let verb = half.agreeing.count == 1 ? "has" : "have"
      return
        "\(half.agreeing.count) of the \(half.voters.count) \(place)voters (\(nodeNames(half.agreeing))) \(verb) \(name)'s log "
        + "on disk up to index \(to), and a quorum is \(half.needed)"

    }
    let both = count.outgoing == nil ? "" : " A joint configuration needs both quorums."
    let missing = shortfall(to, count).map { " \($0)" } ?? ""
    return Reason(
      "\(guarantee("\(held).", by: .acknowledgements, disks: .entries(count.agreeing, to)))\(both)\(missing) "
        + "\(term(name, first, to, before))",
      count.comparisons)
  }

  /// The acknowledgements that a mutant with a wrong quorum did not wait for.
  private func shortfall(_ to: LogIndex, _ count: QuorumCount) -> String? {
    guard let mutant = mutant(among: .quorums) else { return nil }
    let missing = count.missing("acknowledgement").map { "With that rule, index \(to) would wait for \($0)." }
    return switchedOff(mutant) + (missing.map { " \($0)" } ?? "")
  }

  /// Why the term of the last committed entry matters.
  private func term(_ name: String, _ first: LogIndex, _ to: LogIndex, _ before: NodeStateSummary?) -> String {
    let all = indexRange(first, to)
    if let before, let entry = commits[to]?.entry, entry.term < before.term, let mutant = mutant(among: [.olderTermsCommittedByCount]) {
      return
        "The entry at index \(to) is from term \(entry.term), but \(name) is the leader of term \(before.term), so a later "
        + "leader may lack it. \(switchedOff(mutant)) With that rule, \(name) would wait until an entry from its own term "
        + "commits, and \(all) with it."
    }
    let own = "The entry at index \(to) is from \(name)'s own term"
    if holds(allSafetyGuards, disks: .all) {
      return "\(own), so every later leader will have it\(first < to ? ", and the entries before it commit with it" : "")."
    }
    return "\(own), so it commits \(all)."
  }

  func committedFast(
    _ name: String, _ index: LogIndex, _ content: ContentID, _ holders: [NodeID], _ votesForContent: Int, _ quorum: Int,
    _ voters: Int
  ) -> Reason {
    let classic = QuorumSize.classic(voters: voters)
    let witnesses = classic + quorum - voters
    // With a wrong quorum size the argument fails, and the text says so.
    let isRecoverable = witnesses >= QuorumSize.reports(grants: classic)
    let end =
      isRecoverable
      ? "That is a majority of them, so the value will be recovered" : "That is not a majority of them, so a later leader may miss it"
    let arithmetic = [
      "\(holders.count) \(holders.count >= quorum ? "≥" : "<") \(quorum)", "2·\(witnesses) \(isRecoverable ? ">" : "≤") \(classic)",
    ]
    let count = "\(holders.count) of the \(voters) voters (\(nodeNames(holders)))"
    let own = votesForContent < holders.count ? " or because \(name) chose it" : ""
    let votes = "have \(quoted(content)) at index \(index), as shown by their votes in this term\(own)"
    let below = "All earlier indexes are already committed."
    guard holds(.fastVotes) || !holds([.classicQuorumCommitsFast]) else {
      return Reason(
        "\(name) counts \(count) for \(quoted(content)) at index \(index), and a fast quorum is \(quorum). "
          + guarantee("They \(votes). \(below)", by: .fastVotes), [arithmetic[0]])
    }
    let next =
      "Any later leader hears from at least \(classic) voters, and at least \(witnesses) of those will report "
      + "\(quoted(content)). \(end)."
    return Reason(
      "\(count) \(votes), and a fast quorum is \(quorum). \(below) "
        + "\(isRecoverable ? guarantee(next, by: allSafetyGuards, disks: .all) : next)",
      arithmetic)
  }
}
