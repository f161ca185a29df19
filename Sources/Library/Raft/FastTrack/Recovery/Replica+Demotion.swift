/// A follower that truncates its log *demotes* the entries that the leader does not replace: it keeps them in its slots (rule R7).
extension Replica {
  /// Returns the log entries above `index`, which are about to be truncated and must be kept in slots (*demoted*), because they may have
  /// counted toward a fast quorum. Membership changes and moved entries are left out.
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
}

extension Entry {
  /// Whether the entry may be kept in a slot, and so be voted for, reported and recovered. A moved entry may not (rule E10.1): one leader
  /// could recover the proposal at its first index, and a later leader its moved entry, so that the value would commit twice.
  @inline(__always)
  package func isAllowedInSlot(_ broken: BrokenRules) -> Bool {
    if content.isMoved && !broken.contains(.movedEntryRecovered) { return false }
    return kind.isAllowedInSlot(broken)
  }
}

extension EntryKind {
  /// Rule R13: configuration changes never use the fast track. They are not fast-proposed, voted for, demoted or reported.
  @inline(__always)
  func isAllowedInSlot(_ broken: BrokenRules) -> Bool { !isConfChange || broken.contains(.confChangesInSlots) }
}
