import Raft

/// Checks that a fast proposal is committed at no more than one index (rules L1, L2). Classic proposals are exempt, because they have no
/// content ID and may commit more than once.
struct OneIndex: Checker {
  static let name = "one-index"
  static let rule = "L1, L2"
  static let property = "No fast proposal is committed at two indexes."

  private var indexes = PagedDictionary<ContentID, LogIndex>()

  mutating func check(_ observation: Observation) -> String? {
    guard case .committed(let node, let entry, _) = observation, !entry.content.isNone else { return nil }
    guard let before = indexes[entry.content], before != entry.index else {
      indexes[entry.content] = entry.index
      return nil
    }
    return "\(nodeName(node)) commits \(EntryValue(entry).quoted) at index \(entry.index), but it was already committed at index \(before)"
  }
}
