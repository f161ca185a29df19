import Raft

/// Checks that no node halts. A node halts only when it detects a broken invariant.
struct NoHalt: Checker {
  static let name = "no-halt"
  static let rule = "R5"
  static let property = "No node fails an internal check and halts."

  /// The nodes already reported, so that each halt is reported only once.
  private var halted: Set<NodeID> = []

  mutating func check(_ observation: Observation) -> String? {
    switch observation {
    case .started(let node, _):
      halted.remove(node)
      return nil
    case .halted(let node, let reason):
      return halted.insert(node).inserted ? "\(nodeName(node)) halts: \(reason)" : nil
    default: return nil
    }
  }
}
