/// Votes and reports are compared by content ID, which is safe only if an ID never names two payloads.
extension Replica {
  /// The entry that the node has at an index: in its log or, beyond the log's end, in a slot.
  @inline(__always)
  mutating func heldEntry(at index: LogIndex) -> Entry? { index <= log.lastIndex ? log.entry(at: index) : slots.entry(at: index) }

  /// Halts the node if two entries have the same content ID but different payloads, since an ID must identify exactly one payload.
  mutating func requireSamePayload(_ known: Entry, _ other: Entry) {
    guard known.content == other.content, !known.content.isNone, !digest.matches(known, other) else { return }
    if broken.contains(.payloadsNotCompared) { return }
    let place: String = known.index == other.index ? "index \(known.index)" : "indexes \(known.index) and \(other.index)"
    halt("content ID \(known.content) is used for two payloads, at \(place)")
  }

  /// Halts the node if a vote has the content ID of the entry that the node holds at its index, but a different payload.
  mutating func requireSamePayloads(asHeld votes: ArraySlice<Entry>) {
    for vote in votes {
      if let held: Entry = heldEntry(at: vote.index) { requireSamePayload(held, vote) }
    }
  }

  /// Halts the node if an entry from the leader has the same content ID as the one in the log or slot at its index, but a different
  /// payload.
  mutating func requireSamePayloads(_ entries: [Entry]) throws(RaftError) {
    // Most entries are beyond the end of the log and don't conflict with a self-approved entry. Check for that case first, because it needs
    // no copies.
    if entries[0].index > log.lastIndex && !slots.conflicts(with: entries) { return }
    for entry in entries {
      if let held: Entry = heldEntry(at: entry.index) { requireSamePayload(held, entry) }
      if let haltReason { throw .halted(haltReason) }
    }
  }
}
