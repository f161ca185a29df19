import Raft
import RaftSimulation

extension Explainer {
  /// What a vote means to the leader that has counted it.
  func countedReason(_ tally: CountedVotes, _ voter: NodeID, _ node: NodeID) -> Reason {
    let (name, value) = (nodeName(node), quoted(tally.content))
    let (toDecide, toCommit) = needed(of: tally.voters)
    let news =
      "\(nodeName(voter)) holds \(value) at \(tally.index). \(name) has \(tally.votes) of \(tally.voters) votes there now, \(tally.votesForContent) of them for "
      + "\(value)."
    let end = hindrance(to: tally, of: node).map { " That is enough, but \(words(for: $0))." } ?? ""
    let committing = "\(tally.votesForContent) of \(toCommit) to commit fast"
    if let placed = countedIndex(tally, by: node)?.placed, !isDecidedNow(tally.index, by: node) {
      guard placed == tally.content else {
        return Reason(
          "\(news) But \(name) has placed another value there before, \(quoted(placed)), so the vote does not count towards a commit.")
      }
      return Reason(
        "\(news) It has placed \(value) there before, and commits it fast once \(toCommit) voters are known to hold it.\(end)", [committing]
      )
    }
    return Reason(
      "\(news) While the fast track is open and \(name) has placed nothing there, \(toDecide) votes let it decide, and \(toCommit) for the same value "
        + "commit.\(end)", ["\(tally.votes) of \(toDecide) to decide", committing])
  }
}
