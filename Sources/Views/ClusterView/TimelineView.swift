/// The data for a run's timeline: its length, the cursor, and its most important milestones.
package struct TimelineView: Hashable, Sendable {
  package enum Kind: Hashable, Sendable {
    case violation, election, fault, heal, fastCommit, classicCommit, membership, snapshot, decision
    case replacement, directCommit, request, loss, setback, repair

    /// The milestone's priority. If several milestones fall in the same column of the timeline, the most important one is shown.
    package var importance: Int {
      switch self {
      case .violation: 4
      case .election, .fault, .heal, .loss: 3
      case .fastCommit, .classicCommit, .membership: 2
      case .snapshot, .directCommit, .setback, .repair: 1
      case .decision, .replacement, .request: 0
      }
    }
  }

  package struct Marker: Hashable, Sendable {
    package var event: Int
    package var kind: Kind
    /// A short label, such as `S1 elected`. Only the most important markers have one.
    package var label: String?

    package init(event: Int, kind: Kind) {
      self.event = event
      self.kind = kind
    }
  }

  package var eventCount: Int
  package var cursor: Int
  /// The name of the current branch, if there is more than one.
  package var branch: String?
  /// The milestone markers, sorted by decreasing importance and then by distance from the cursor.
  package private(set) var marks: [Marker]

  private static let labelCount: Int = 24

  /// Creates a timeline from a run's milestones.
  ///
  /// - Parameter resolution: The number of positions on the timeline. Each position keeps only its most important milestone.
  package init(eventCount: Int, cursor: Int, milestones: [Marker], resolution: Int, label: (Marker) -> String) {
    var places: [Marker?] = Array(repeating: nil, count: max(resolution, 1))
    for mark in milestones {
      let place: Int = eventCount == 0 ? 0 : min(mark.event * (places.count - 1) / eventCount, places.count - 1)
      if mark.kind.importance >= places[place]?.kind.importance ?? 0 { places[place] = mark }
    }
    self.eventCount = eventCount
    self.cursor = cursor
    // Sorting numbers is much faster than sorting markers, which hold strings.
    let shown = places.compactMap { $0 }
    let ranks = shown.map { (-$0.kind.importance, abs($0.event - cursor)) }
    marks = shown.indices.sorted { ranks[$0] < ranks[$1] }.map { shown[$0] }
    for position in marks.indices.prefix(Self.labelCount) { marks[position].label = label(marks[position]) }
  }

  /// The events up to `last`, grouped by their position on the timeline.
  package static func eventsByPlace(eventCount: Int, resolution: Int, through last: Int) -> [ClosedRange<Int>] {
    let gapCount = resolution - 1
    guard gapCount > 0, eventCount > 0 else { return [0...last] }
    func firstEvent(at place: Int) -> Int { (place * eventCount + gapCount - 1) / gapCount }
    return (0..<resolution).compactMap { place in
      let first = firstEvent(at: place)
      let end = min(firstEvent(at: place + 1) - 1, last)
      return first <= end ? first...end : nil
    }
  }

  /// The position of an event on a timeline with `count` positions.
  package func place(of event: Int, among count: Int) -> Int { eventCount == 0 ? 0 : min(event * (count - 1) / eventCount, count - 1) }
}
