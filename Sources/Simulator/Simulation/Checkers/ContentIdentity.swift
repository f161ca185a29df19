import Raft

/// Checks that a content ID always identifies the same payload. Otherwise, matching votes could be for different values.
struct ContentIdentity: Checker {
  static let name = "content-identity"
  static let rule = "R5, R11"
  static let property = "A content ID always identifies the same payload."

  private var payloads = PagedDictionary<ContentID, (kind: EntryKind, data: [UInt8])>()

  mutating func check(_ observation: Observation) -> String? {
    switch observation {
    case .slotFilled(let node, let entry): return compare(entry, node)
    case .appended(let node, _, let entries):
      var wrong: String?
      for entry in entries { wrong = wrong ?? compare(entry, node) }
      return wrong
    default: return nil
    }
  }

  private mutating func compare(_ entry: Entry, _ node: NodeID) -> String? {
    if entry.content.isNone { return nil }
    guard let before = payloads[entry.content] else {
      payloads[entry.content] = (entry.kind, entry.data)
      return nil
    }
    if before.kind == entry.kind && before.data == entry.data { return nil }
    let other = EntryValue(Entry(kind: before.kind, data: before.data))
    return
      "\(nodeName(node)) has \(EntryValue(entry).quoted) at index \(entry.index) with content ID \(entry.content), "
      + "but that ID already belongs to \(other.quoted)"
  }
}
