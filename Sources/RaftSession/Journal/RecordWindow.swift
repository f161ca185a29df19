import RaftSimulation

/// The records of recent events. Older ones are recomputed on demand, which bounds the memory of a long run.
struct RecordWindow: Sendable {
  static let countMax = 2048

  /// A ring buffer in which the event `origin` has the first position.
  private var slots: [EventRecord] = []
  private var origin: Int = 0
  private var events: Range<Int> = 0..<0

  func record(of event: Int) -> EventRecord? { events.contains(event) ? slots[(event - origin) % Self.countMax] : nil }

  /// Adds a record, replacing any from that event on. A gap clears the window.
  mutating func append(_ record: consuming EventRecord) {
    let event: Int = record.number
    if events.isEmpty || event < events.lowerBound || event > events.upperBound { (slots, origin, events) = ([], event, event..<event) }
    let position: Int = (event - origin) % Self.countMax
    if position == slots.count { slots.append(record) } else { slots[position] = record }
    events = max(events.lowerBound, event + 1 - Self.countMax)..<event + 1
  }

  /// Drops the records after an event.
  mutating func cut(after event: Int) { events = events.prefix(max(event + 1 - events.lowerBound, 0)) }
}
