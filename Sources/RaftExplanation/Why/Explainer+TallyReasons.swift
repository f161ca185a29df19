import Raft
import RaftSimulation

extension Explainer {
  /// What a fast vote means for the leader that counted it.
  func countedReason(_ tally: CountedVotes, _ voter: NodeID, _ node: NodeID) -> Reason {
    let (name, value) = (nodeName(node), quoted(tally.content))
    let (toDecide, toCommit) = needed(of: tally.voters)
    let news =
      "\(nodeName(voter)) has \(value) at index \(tally.index). So far \(tally.votes) of the \(tally.voters) voters "
      + "\(tally.votes == 1 ? "has" : "have") voted there, \(tally.votesForContent) of them for \(value)."
    let end = hindrance(to: tally, of: node).map { " That is enough, but \(words(for: $0))." } ?? ""
    let committing = "\(tally.votesForContent) of \(toCommit) for a fast commit"
    if let placed = countedIndex(tally, by: node)?.placed, !isDecidedNow(tally.index, by: node) {
      guard placed == tally.content else {
        return Reason(
          "\(news) But \(name) has already put "
            + "\(quoted(placed, at: EntryPosition(term: circumstances.standing(of: node)?.term ?? 0, index: tally.index))) at that "
            + "index, so the vote does not count toward a commit.")
      }
      return Reason(
        "\(news) \(name) has already put \(value) at that index, and commits it on the fast track once it knows that "
          + "\(toCommit) voters have it.\(end)", [committing]
      )
    }
    return Reason(
      "\(news) While the fast track is open and \(name) has no entry there, it needs \(toDecide) votes to choose a value and "
        + "\(toCommit) for the same value to commit it.\(end)", ["\(tally.votes) of \(toDecide) to choose", committing])
  }
}
