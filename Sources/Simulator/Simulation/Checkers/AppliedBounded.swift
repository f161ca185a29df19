import Raft

/// Checks that a node applies only entries that it knows are committed on either track.
struct AppliedBounded: Checker {
  static let name = "applied-bounds"
  static let rule = "R15"
  static let property = "A node applies only entries that it knows to be committed, on the classic or the fast track."

  mutating func check(_ observation: Observation) -> String? {
    guard case .applied(let node, let entry, _, let knownCommit) = observation, entry.index > knownCommit else { return nil }
    return "\(nodeName(node)) applies index \(entry.index), but only knows of commits up to index \(knownCommit)"
  }
}
