import Raft

/// Checks state machine safety (Raft thesis, figure 3.2): all nodes commit and apply the same value at each index. Entry terms are not
/// compared.
struct OneValue: Checker {
  static let name = "one-value"
  static let rule = "R2, R4, R5, R10"
  static let property = "Only one value is ever committed at an index, on all nodes and in all terms."

  private var values = PagedDictionary<LogIndex, (entry: Entry, node: NodeID)>()

  mutating func check(_ observation: Observation) -> String? {
    switch observation {
    case .committed(let node, let entry, _): compare(entry, node, "commits")
    case .applied(let node, let entry, _, _): compare(entry, node, "applies")
    default: nil
    }
  }

  private mutating func compare(_ entry: Entry, _ node: NodeID, _ verb: String) -> String? {
    // A moved entry is applied under its proposal's ID (rule E10.5).
    var entry: Entry = entry
    entry.content = entry.content.original
    guard let before = values[entry.index] else {
      values[entry.index] = (entry, node)
      return nil
    }
    if entry.hasSameValue(as: before.entry) { return nil }
    return "\(nodeName(node)) \(verb) \(entry.tag(beside: before.entry)) at index \(entry.index), "
      + "but \(nodeName(before.node)) committed a different entry there: \(before.entry.tag(beside: entry))"
  }
}
