/// Whether playback is running, and at what speed.
public struct PlayState: Hashable, Sendable {
  /// The available speeds, in events per second.
  static let speeds = [0.5, 1, 2, 5, 10, 20, 50, 100]

  public var isPlaying = false
  private(set) var speedIndex = 3
  private var sinceLastEvent = 0.0

  init() {}

  public var eventsPerSecond: Double { Self.speeds[speedIndex] }

  /// The time from one event to the next, in milliseconds.
  public var intervalMilliseconds: Int { Int((1000 / eventsPerSecond).rounded(.up)) }

  /// The time until the next event is due, in milliseconds.
  var wakeAfterMilliseconds: Int { max(Int((1000 / eventsPerSecond - sinceLastEvent).rounded(.up)), 1) }

  /// The speed formatted for display.
  var text: String {
    let speed = eventsPerSecond
    return speed == speed.rounded() ? "\(Int(speed))/s" : "\(speed)/s"
  }

  mutating func changeSpeed(by steps: Int) { speedIndex = min(max(speedIndex + steps, 0), Self.speeds.count - 1) }

  /// Advances the timer.
  ///
  /// - Returns: The number of events that are due. It is capped, so that a long stall doesn't cause a burst of events.
  mutating func elapse(milliseconds: Int) -> Int {
    guard isPlaying else { return 0 }
    sinceLastEvent += Double(milliseconds)
    let interval = 1000 / eventsPerSecond
    let due = Int(sinceLastEvent / interval)
    sinceLastEvent -= Double(due) * interval
    return min(due, 16)
  }
}
