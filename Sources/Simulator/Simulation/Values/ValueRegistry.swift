import Raft

/// Finds the value of an entry that a recorded decision refers to. Entries are looked up by content ID or, if they have none, by term and
/// index. By log matching, term and index identify an entry across all leader-approved logs.
package struct ValueRegistry: Sendable {
  private var byContent = PagedDictionary<ContentID, EntryValue>()
  private var byPosition = PagedDictionary<EntryPosition, EntryValue>()

  package func value(of content: ContentID) -> EntryValue? { byContent[content.original] }

  /// Returns the value of the entry at this position, for entries without a content ID.
  package func value(at position: EntryPosition) -> EntryValue? { byPosition[position] }

  /// Registers the value of an entry seen at any node.
  mutating func learn(_ entry: Entry) {
    if entry.content.isNone {
      if !byPosition.contains(entry.position) { byPosition[entry.position] = EntryValue(entry) }
    } else if !byContent.contains(entry.content.original) {
      byContent[entry.content.original] = EntryValue(entry)
    }
  }
}
