/// The latest stretches of a run in which more happened than ticks and heartbeats. They let the screen look back past any amount of idle
/// time.
package struct RecentActivity: Hashable, Sendable {
  private static let stretchCountMax: Int = 4
  /// The number of routine events that ends a stretch.
  private static let idleEventCount: Int = 40

  /// The ranges of event numbers, oldest first.
  private var stretches: [ClosedRange<Int>] = []

  mutating func add(_ event: Int) {
    if let last = stretches.last, event - last.upperBound <= Self.idleEventCount {
      stretches[stretches.count - 1] = last.lowerBound...event
    } else {
      stretches = stretches.suffix(Self.stretchCountMax - 1) + [event...event]
    }
  }

  /// Returns the stretches that hold the last `count` events, oldest first.
  package func last(_ count: Int) -> [ClosedRange<Int>] {
    var found: [ClosedRange<Int>] = []
    var left: Int = count
    for stretch in stretches.reversed() where left > 0 {
      found.insert(max(stretch.lowerBound, stretch.upperBound - left + 1)...stretch.upperBound, at: 0)
      left -= stretch.count
    }
    return found
  }
}
