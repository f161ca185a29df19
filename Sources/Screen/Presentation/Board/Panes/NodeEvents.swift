import Raft
import Runs

/// Picks one node's lines out of the event list.
struct NodeEvents {
  /// A node that is down has no events, so the search for them has to end somewhere.
  private static let searchedCountMax: Int = 500
  private static let batchSize: Int = 100

  let node: NodeID
  let source: any EventSource

  static func firstEvent(searchedFrom event: Int) -> Int { max(event - searchedCountMax + 1, 1) }

  /// Up to `count` lines, of which the last belongs to `event` or to an earlier one.
  func rows(endingAt event: Int, count: Int) -> [EventRow] {
    let first = Self.firstEvent(searchedFrom: event)
    var found: [EventRow] = []
    for end in stride(from: event, through: first, by: -Self.batchSize) where found.count < count {
      found = rows(of: max(end - Self.batchSize + 1, first)...end) + found
    }
    return Array(found.suffix(count))
  }

  /// The node's event that is `steps` after the last one up to `event`. If the search finds none, returns the event at which it ended.
  func event(_ steps: Int, from event: Int) -> Int {
    guard event > 0 else { return event }
    if steps < 0 {
      let first = Self.firstEvent(searchedFrom: event)
      let earlier = events(in: first...event)
      if let found = earlier.dropLast(-steps).last { return found }
      return first > 1 ? first - 1 : earlier.first ?? event
    }
    let last = min(event + Self.searchedCountMax, source.bookmark.event)
    guard event < last else { return last }
    return events(in: event + 1...last).dropFirst(max(steps - 1, 0)).first ?? last
  }

  private func rows(of events: ClosedRange<Int>) -> [EventRow] { source.rows(of: events).filter { $0.node == node } }
  private func events(in range: ClosedRange<Int>) -> [Int] { Set(rows(of: range).map { $0.event }).sorted() }
}
