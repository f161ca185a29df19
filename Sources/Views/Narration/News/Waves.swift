import ClusterViewBuilder
import Runs
import Simulation

/// Divides recorded events into the steps that the wave keys take. A wave delivers messages that were in flight together. The user's
/// actions are steps of their own, and so is a timer that leads to a change. Idle time belongs to the step after it, and so do
/// the last messages before it if they change nothing.
package struct Waves {
  /// The events at which a step ends, in order.
  package private(set) var ends: [Int] = []
  /// The messages that were sent up to this event belong to the wave that is under way after the last record.
  package private(set) var currentStart: Int
  private var hasDelivered: Bool = false
  private var isEffective: Bool = false
  /// How many of the last waves in ``ends`` had no effect.
  private var quietCount: Int = 0

  private static let firstReach: Int = 128
  /// How far from the cursor to look for the start of an exchange.
  private static let reachMax: Int = 32_768

  private init(_ records: [EventRecord], after start: Int) {
    currentStart = start
    var position = 0
    while position < records.count {
      let record = records[position]
      position += 1
      if record.isUsersAction {
        let followsAction = position > 1 && records[position - 2].isUsersAction
        if followsAction { ends.removeLast() }
        endWave(before: record)
        ends.append(record.number)
        quietCount = 0
        currentStart = record.number
      } else if record.isTick {
        position += noteTick(record, followedBy: records[position...].prefix { !$0.isTick && !$0.isUsersAction })
      } else if let message = record.deliveredMessage {
        if message.sentByEvent > currentStart { endWave(before: record) }
        hasDelivered = true
        isEffective = isEffective || record.hasEffect
      } else {
        isEffective = isEffective || (hasDelivered && record.hasEffect)
      }
    }
  }

  /// The steps from the last action or timer before the cursor, through the step after it if `looksAhead`.
  package init(around run: Run, looksAhead: Bool) {
    var reach = Self.firstReach
    while true {
      let first = max(run.cursor - reach, 0)
      let last = looksAhead ? min(run.cursor + reach, run.eventCount) : run.cursor
      let records = first < last ? run.records(first + 1...last) : []
      let waves = Waves(records, after: first)
      let anchor = records.first { $0.isUsersAction || $0.isTick }?.number ?? last
      let hasStart = first == 0 || waves.ends.contains { anchor <= $0 && $0 < run.cursor }
      let hasEnd = !looksAhead || last == run.eventCount || waves.ends.contains { $0 > run.cursor }
      if (hasStart && hasEnd) || reach >= Self.reachMax {
        self = waves
        return
      }
      reach *= 4
    }
  }

  /// The ends of the steps in the first records of a run.
  package static func ends(in records: [EventRecord]) -> [Int] { Waves(records, after: 0).ends }

  package func end(before event: Int) -> Int { ends.last { $0 < event } ?? 0 }

  private mutating func endWave(before record: EventRecord) {
    if hasDelivered {
      ends.append(record.number - 1)
      quietCount = isEffective ? 0 : quietCount + 1
    }
    hasDelivered = false
    isEffective = false
    currentStart = record.number - 1
  }

  /// Returns how many of the following events are idle time.
  private mutating func noteTick(_ tick: EventRecord, followedBy events: ArraySlice<EventRecord>) -> Int {
    // While a run plays, ticks fall in the middle of waves.
    let isInsideWave = events.contains { $0.deliveredMessage.map { !$0.isHeartbeat && $0.sentByEvent < tick.number } == true }
    if isInsideWave { return 0 }
    endWave(before: tick)
    ends.removeLast(quietCount)
    quietCount = 0
    currentStart = tick.number
    guard tick.hasEffect || events.contains(where: { $0.hasEffect }) else { return events.count }
    ends.append(tick.number)
    return 0
  }
}

extension EventRecord {
  package var isTick: Bool { if case .ticked? = facts.first { true } else { false } }

  /// Whether the event changed something, or a node dropped a request in it.
  package var hasEffect: Bool { changesState || !developments.isEmpty || facts.contains { if case .denied = $0 { true } else { false } } }
}
