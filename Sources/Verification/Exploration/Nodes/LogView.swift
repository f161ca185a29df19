import Raft

/// A copy of a node's log entries, excluding its self-approved entries.
struct LogView: Hashable, Sendable {
  /// The index and term of the entry that precedes the first one in `entries`.
  var previous: EntryPosition
  var entries: [Entry]

  var first: Int { Int(previous.index) + 1 }
  var last: Int { Int(previous.index) + entries.count }

  /// Returns the entries with `insertedBy` reset. That field is only used for display and must not make two logs differ.
  static func normalized(_ entries: [Entry]) -> [Entry] {
    var entries = entries
    for position in entries.indices { entries[position].insertedBy = .leader }
    return entries
  }

  /// The entry at `index`, or nil if it is out of range.
  func entry(at index: Int) -> Entry? {
    index >= first && index <= last ? entries[index - first] : nil
  }

  /// The term at `index`, or nil if it is unknown.
  func term(at index: Int) -> Term? {
    index == Int(previous.index) ? previous.term : entry(at: index)?.term
  }
}
