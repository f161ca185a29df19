import RaftSimulation

/// The records of recent events. Older ones are recomputed on requirement, which bounds the memory of a long run.
struct RecordWindow: Sendable {
  static let countMax = 2048

  private(set) var records: [EventRecord] = []

  func record(of event: Int) -> EventRecord? {
    guard let first = records.first?.number, event >= first, event - first < records.count else { return nil }
    return records[event - first]
  }

  /// Adds a record, replacing any from that event on. A gap clears the window.
  mutating func append(_ record: consuming EventRecord) {
    if let first = records.first?.number, record.number >= first, record.number <= first + records.count {
      if record.number < first + records.count { records.removeSubrange((record.number - first)...) }
    } else {
      records = []
    }
    records.append(record)
    if records.count > Self.countMax { records.removeFirst(Self.countMax / 2) }
  }

  /// Drops the records after an event.
  mutating func cut(after event: Int) {
    guard let first = records.first?.number else { return }
    records.removeSubrange(max(0, min(records.count, event - first + 1))...)
  }
}
