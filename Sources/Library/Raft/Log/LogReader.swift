/// Reads log entries in ascending order, buffering them to avoid a storage call for each. The log must not change while a reader is in use.
///
/// The caller doesn't know in advance how many entries it needs, so each storage read fetches twice as many entries as the previous one.
/// This reads at most twice as many entries as are used.
struct LogReader {
  private static let readBytesMax: UInt64 = 1 << 20

  private var buffer: [Entry] = []

  /// Returns the entry at `index`, like ``RaftLog/entry(at:)``. The log is passed `inout` only to avoid copying it.
  mutating func entry(at index: LogIndex, in log: inout RaftLog) -> Entry? {
    if index >= log.unstable.offset { return log.entry(at: index) }
    var count: LogIndex = 1
    if !buffer.isEmpty && index >= buffer[0].index {
      let position: LogIndex = index - buffer[0].index
      if position < LogIndex(buffer.count) { return buffer[Int(position)] }
      if position == LogIndex(buffer.count) { count = 2 * position }
    }
    guard index >= log.firstIndex, index <= log.lastIndex else { return nil }
    let end: LogIndex = min(index + count, log.unstable.offset, log.lastIndex + 1)
    buffer = (try? log.slice(from: index, to: end, sizeInBytesMax: Self.readBytesMax)) ?? []
    // If reading several entries at once failed, try to read only the requested entry.
    return buffer.first ?? (count > 1 ? log.entry(at: index) : nil)
  }
}
