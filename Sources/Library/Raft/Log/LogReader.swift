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

  private static let readBytesMax: UInt64 = 1 << 20

  private var buffer: [Entry] = []

  /// Returns the label of the entry that ``RaftLog/entry(at:)`` would return. The log is passed `inout` only to avoid copying it.
  mutating func label(at index: LogIndex, in log: inout RaftLog) -> Label? { read(at: index, in: &log) { Label($0) } }

  mutating func entry(at index: LogIndex, in log: inout RaftLog) -> Entry? { read(at: index, in: &log) { $0 } }

  /// Returns `part` of the entry at `index`, from the unstable log, the buffer or storage. Nil if the entry is missing or unreadable.
  @inline(__always)
  private mutating func read<Part>(at index: LogIndex, in log: inout RaftLog, _ part: (Entry) -> Part) -> Part? {
    if index >= log.unstable.offset {
      let position = Int(index - log.unstable.offset)
      return position < log.unstable.held.count ? part(log.unstable.held[position]) : nil
    }
    var count: LogIndex = 1
    if !buffer.isEmpty && index >= buffer[0].index {
      let position: LogIndex = index - buffer[0].index
      if position < LogIndex(buffer.count) { return part(buffer[Int(position)]) }
      if position == LogIndex(buffer.count) { count = 2 * position }
    }
    guard index >= log.firstIndex, index <= log.lastIndex else { return nil }
    let end: LogIndex = min(index + count, log.unstable.offset, log.lastIndex + 1)
    buffer = (try? log.slice(from: index, to: end, sizeInBytesMax: Self.readBytesMax)) ?? []
    if !buffer.isEmpty { return part(buffer[0]) }
    // If reading several entries at once failed, try to read only the requested entry.
    return count > 1 ? log.entry(at: index).map(part) : nil
  }
}
