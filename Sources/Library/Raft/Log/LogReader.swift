/// Reads log entries in ascending order, buffering them to avoid a storage call for each. The log must not change while a reader is in use.
///
/// The caller doesn't know in advance how many entries it needs, so each storage read fetches twice as many entries as the previous one.
/// This reads at most twice as many entries as are used.
struct LogReader {
  /// What identifies an entry's value. Unlike the entry, it costs nothing to copy.
  struct Label {
    var term: Term
    var content: ContentID

    @inline(__always)
    init(_ entry: Entry) {
      term = entry.term
      content = entry.content
    }
  }

  fileprivate static let readBytesMax: UInt64 = 1 << 20

  private var buffer: [Entry] = []

  /// Returns the label of the entry at `index`, from the unstable log, the buffer or storage. Nil if the entry is missing or unreadable.
  /// The log is passed `inout` only to avoid copying it.
  mutating func label(at index: LogIndex, in log: inout RaftLog) -> Label? {
    if index >= log.unstable.offset {
      let position = Int(index - log.unstable.offset)
      return position < log.unstable.held.count ? Label(log.unstable.held[position]) : nil
    }
    var count: LogIndex = 1
    if !buffer.isEmpty && index >= buffer[0].index {
      let position: LogIndex = index - buffer[0].index
      if position < LogIndex(buffer.count) { return Label(buffer[Int(position)]) }
      if position == LogIndex(buffer.count) { count = 2 * position }
    }
    buffer = log.run(from: index, through: min(index + count, log.unstable.offset) - 1)
    return buffer.isEmpty ? nil : Label(buffer[0])
  }
}

extension RaftLog {
  /// Returns the entries from `first` on, up to `last` or as far as one read goes. Empty if the first is missing or unreadable. It is
  /// `mutating` only to avoid a copy.
  mutating func run(from first: LogIndex, through last: LogIndex) -> [Entry] {
    guard first >= firstIndex, first <= lastIndex else { return [] }
    let end: LogIndex = min(last, lastIndex) + 1
    if let entries: [Entry] = try? slice(from: first, to: end, sizeInBytesMax: LogReader.readBytesMax) { return entries }
    // If reading several entries at once failed, try to read only the first.
    return end > first + 1 ? run(from: first, through: first) : []
  }
}
