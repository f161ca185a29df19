import Raft
import Simulation

/// A cache of the most recent event records. Older records are recomputed on demand, which bounds the memory use of a long run.
struct RecordWindow: Sendable {
  static let countMax = 2048

  /// A ring buffer of records. The record of event number `origin` maps to position 0.
  /// It is paged because an animation keeps a copy of the run, and the next step would otherwise copy every record.
  private var slots = PagedArray<EventRecord>()
  private var origin: Int = 0
  private var events: Range<Int> = 0..<0

  func record(of event: Int) -> EventRecord? { events.contains(event) ? slots[(event - origin) % Self.countMax] : nil }

  /// Adds a record, replacing any cached records from its event onward. If adding the record would leave a gap in the cached events, the
  /// cache is cleared first.
  mutating func append(_ record: consuming EventRecord) {
    let event: Int = record.number
    if events.isEmpty || event < events.lowerBound || event > events.upperBound {
      slots = PagedArray()
      origin = event
      events = event..<event
    }
    let position: Int = (event - origin) % Self.countMax
    if position == slots.count { slots.append(record) } else { slots[position] = record }
    events = max(events.lowerBound, event + 1 - Self.countMax)..<event + 1
  }

  /// Removes the cached records of all events after `event`.
  mutating func cut(after event: Int) { events = events.prefix(max(event + 1 - events.lowerBound, 0)) }
}
