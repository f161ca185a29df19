/// The entries that storage acknowledged last. They are usually the next to commit, so keeping them saves reading them back.
struct WrittenBatch: Sendable {
  private var entries: [Entry] = []

  init(_ entries: [Entry] = []) { self.entries = entries }

  /// The index after the last entry, or 0 if there is none.
  var end: LogIndex { entries.isEmpty ? 0 : entries[0].index + LogIndex(entries.count) }

  /// Returns the entries in `first..<end`, or nil unless the batch has all of them.
  @inline(__always)
  func entries(from first: LogIndex, to end: LogIndex) -> [Entry]? {
    guard end <= self.end, first >= entries[0].index else { return nil }
    let start = Int(first - entries[0].index)
    return entries.part(start..<start + Int(end - first))
  }
}
