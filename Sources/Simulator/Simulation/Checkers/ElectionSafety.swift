import Raft

/// Checks election safety (Raft thesis, figure 3.2): there is at most one leader per term. A restart loses the leader's in-memory state, so
/// a node that wins the same term again after restarting counts as a second leader (rule R18).
struct ElectionSafety: Checker {
  static let name = "one-leader"
  static let rule = "R1, R18"
  static let property = "Each term has at most one leader, even across restarts."

  private var leaders = PagedDictionary<Term, NodeID>()

  mutating func check(_ observation: Observation) -> String? {
    guard case .elected(let node, let term, _, _) = observation else { return nil }
    guard let other = leaders[term] else {
      leaders[term] = node
      return nil
    }
    if other == node { return "\(nodeName(node)) becomes leader of term \(term) a second time, after a restart" }
    return "\(nodeName(node)) becomes leader of term \(term), but \(nodeName(other)) was already elected in that term"
  }
}
