/// Where the log has membership changes, so that a node need not read its unapplied entries to find out.
struct ConfChangeIndexes: Sendable {
  /// The entries up to this index were in storage when the node started, and have not been looked at.
  private(set) var unknownThrough: LogIndex
  /// The unapplied changes after those, in order.
  private var indexes: [LogIndex] = []

  init(unknownThrough: LogIndex) { self.unknownThrough = unknownThrough }

  /// Whether a change is known in `first...last`.
  func containsAny(from first: LogIndex, through last: LogIndex) -> Bool { indexes.contains { first <= $0 && $0 <= last } }

  /// Notes entries that replace the log from their first index on.
  @inline(__always)
  mutating func noteAppended(_ entries: some Collection<Entry>) {
    if entries.isEmpty { return }
    let first: LogIndex = entries[entries.startIndex].index
    unknownThrough = min(unknownThrough, first - 1)
    while let last: LogIndex = indexes.last, last >= first { indexes.removeLast() }
    for position in entries.indices where entries[position].kind.isConfChange { indexes.append(entries[position].index) }
  }

  @inline(__always)
  mutating func forget(through index: LogIndex) {
    if !indexes.isEmpty { indexes.removeAll { $0 <= index } }
  }
}
