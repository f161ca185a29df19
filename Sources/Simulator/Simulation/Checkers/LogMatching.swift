import Raft

/// Checks log matching (Raft thesis, figure 3.2): two leader-approved entries with the same index and term are identical and have the same
/// predecessor. By induction, the logs are identical up to that index.
struct LogMatching: Checker {
  static let name = "log-matching"
  static let rule = "R7, R10"
  static let property = "Leader-approved entries with the same index and term have the same value and the same preceding entry."

  private struct Known: Sendable {
    let entry: Entry
    /// The term of the preceding entry, or 0 if unknown.
    var previousTerm: Term
  }

  private var known = PagedDictionary<EntryPosition, Known>()

  mutating func check(_ observation: Observation) -> String? {
    guard case .appended(let node, var previousTerm, let entries) = observation else { return nil }
    var wrong: String?
    for entry in entries {
      wrong = wrong ?? compare(entry, previousTerm, node)
      previousTerm = entry.term
    }
    return wrong
  }

  private mutating func compare(_ entry: Entry, _ previousTerm: Term, _ node: NodeID) -> String? {
    guard let before = known[entry.position] else {
      known[entry.position] = Known(entry: entry, previousTerm: previousTerm)
      return nil
    }
    var place: String { "\(nodeName(node)) has \(EntryValue(entry).quoted) at index \(entry.index) (term \(entry.term))" }
    if !entry.hasSameValue(as: before.entry) {
      return "\(nodeName(node)) has \(entry.tag(beside: before.entry)) at index \(entry.index) (term \(entry.term)), "
        + "but another log has \(before.entry.tag(beside: entry)) with the same index and term"
    }
    if previousTerm != 0 && before.previousTerm != 0 && previousTerm != before.previousTerm {
      return "\(place) after an entry of term \(previousTerm), but in another log it follows one of term \(before.previousTerm)"
    }
    if before.previousTerm == 0 { known[entry.position]?.previousTerm = previousTerm }
    return nil
  }
}
