extension Replica {
  /// Returns the leader-approved entries above `index` that are about to be truncated, and that a slot may hold (rules R7, R13, E10.1).
  ///
  /// - Throws: Any storage error. Entries must not be truncated unless they can be read and kept as self-approved entries.
  mutating func entriesToDemote(above index: LogIndex) throws(RaftError) -> [Entry] {
    guard fastPath, index < log.lastIndex else { return [] }
    let entries: [Entry]
    do { entries = try log.entries(from: max(index + 1, log.firstIndex), sizeInBytesMax: .max) } catch { throw .storage(error) }
    return entries.filter { $0.isAllowedInSlot(broken) && $0.index > index }
  }

  /// Keeps truncated entries as self-approved entries at the same indexes. This node's copy of such an entry may have counted toward a fast
  /// quorum, so the node must still report the entry to future candidates.
  mutating func demote(_ entries: [Entry]) {
    for entry in entries {
      slots.insert(demoted: entry)
      record(.demoted(index: entry.index, content: entry.content, term: entry.term))
    }
  }

  /// Halts the node if two entries have the same content ID but different payloads, since an ID must identify exactly one payload.
  mutating func requireSamePayload(_ known: Entry, _ other: Entry) {
    guard known.content == other.content, !known.content.isNone, !digest.matches(known, other) else { return }
    if broken.contains(.payloadsNotCompared) { return }
    let place: String = known.index == other.index ? "index \(known.index)" : "indexes \(known.index) and \(other.index)"
    halt("content ID \(known.content) is used for two payloads, at \(place)")
  }

  /// Halts the node if a new leader-approved entry has the same content ID as the entry already held at its index, but a different payload.
  mutating func requireSamePayloads(_ entries: [Entry]) throws(RaftError) {
    // Most entries are beyond the end of the log and don't conflict with a self-approved entry. Check for that case first, because it needs
    // no copies.
    if entries[0].index > log.lastIndex && !slots.conflicts(with: entries) { return }
    for entry in entries {
      if let held = entry.index <= log.lastIndex ? log.entry(at: entry.index) : slots.entry(at: entry.index) {
        requireSamePayload(held, entry)
      }
      if let haltReason { throw .halted(haltReason) }
    }
  }
}

extension Entry {
  /// Rule E10.1: a moved entry survives only in a log, which has the winner at the proposal's index. Otherwise one leader could recover
  /// the proposal, and another its moved entry.
  @inline(__always)
  package func isAllowedInSlot(_ broken: BrokenRules) -> Bool {
    content.isMoved ? broken.contains(.movedEntryRecovered) : kind.isAllowedInSlot(broken)
  }
}

extension EntryKind {
  /// Rule R13: configuration changes never use the fast track. They are not fast-proposed, voted for, demoted or reported.
  @inline(__always)
  func isAllowedInSlot(_ broken: BrokenRules) -> Bool { !isConfChange || broken.contains(.confChangesInSlots) }
}
