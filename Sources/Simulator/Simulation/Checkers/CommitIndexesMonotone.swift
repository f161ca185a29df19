import Raft

/// Checks that a running node's classic commit index, fast commit index (rule R15) and applied index never decrease.
struct CommitIndexesMonotone: Checker {
  static let name = "frontiers"
  static let rule = "R15"
  static let property = "While a node runs, its commit indexes and its applied index never decrease."

  private struct Known: Sendable {
    var commit: LogIndex = 0
    var fast: LogIndex = 0
    var applied: LogIndex = 0
  }

  private var known: [NodeID: Known] = [:]

  mutating func check(_ observation: Observation) -> String? {
    switch observation {
    case .started(let node, let applied):
      known[node] = Known(applied: applied)
      return nil
    case .commitIndexes(let node, let commit, let fast): return compare(node, commit, fast)
    case .applied(let node, let entry, _, _): return advance(node, to: entry.index)
    case .restored(let node, _, let index): return advance(node, to: index)
    default: return nil
    }
  }

  private mutating func compare(_ node: NodeID, _ commit: LogIndex, _ fast: LogIndex) -> String? {
    let before = known[node] ?? Known()
    known[node] = Known(commit: commit, fast: fast, applied: before.applied)
    if commit < before.commit { return "\(nodeName(node)) lowers its commit index from \(before.commit) to \(commit)" }
    if fast < before.fast { return "\(nodeName(node)) lowers its fast commit index from \(before.fast) to \(fast)" }
    return nil
  }

  private mutating func advance(_ node: NodeID, to index: LogIndex) -> String? {
    let before = exchange(&known[node, default: Known()].applied, with: index)
    return index > before ? nil : "\(nodeName(node)) applies index \(index) after index \(before)"
  }
}
