/// Whether playback is running, and at what speed.
package struct PlayState: Hashable, Sendable {
  private static let speeds: [Double] = [0.25, 0.5, 1, 2, 4, 8, 20, 50]
  /// The time per event at the usual speed, for a source that has no simulated time.
  private static let millisecondsPerEvent: Double = 200

  package var isPlaying = false
  private var speedIndex = 2
  private var sinceLastEvent = 0.0

  init() {}

  /// The speed as a multiple of the usual one.
  var speed: Double { Self.speeds[speedIndex] }

  /// The speed formatted for display, such as `2×`.
  var text: String { speed == speed.rounded() ? "\(Int(speed))×" : "1/\(Int(1 / speed))×" }

  mutating func changeSpeed(by steps: Int) { speedIndex = min(max(speedIndex + steps, 0), Self.speeds.count - 1) }

  /// The time until the next event of a source without simulated time is due, in milliseconds.
  var wakeAfterMilliseconds: Int { max(Int((Self.millisecondsPerEvent / speed - sinceLastEvent).rounded(.up)), 1) }

  /// Advances the timer of a source without simulated time.
  ///
  /// - Returns: The number of events that are due. It is capped, so that a long stall doesn't cause a burst of events.
  mutating func elapse(milliseconds: Int) -> Int {
    guard isPlaying else { return 0 }
    sinceLastEvent += Double(milliseconds)
    let interval = Self.millisecondsPerEvent / speed
    let due = Int(sinceLastEvent / interval)
    sinceLastEvent -= Double(due) * interval
    return min(due, 16)
  }
}
