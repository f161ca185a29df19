import RaftSession
import RaftSimulation

/// The animation of a message delivery: the message moves to its receiver, and then its effects appear.
///
/// The run has already taken the step, and only the display is delayed. The animation is shorter than the typical gap between key presses,
/// and any key cancels it.
struct Motion: Sendable {
  /// The run before the step.
  let before: Run
  let message: MessageNumber
  /// The duration in milliseconds.
  private let duration: Int
  private var elapsed = 0

  /// The time between frames, in milliseconds.
  static let frameMilliseconds = 40
  /// The default duration of an animation, which is also the maximum.
  static let defaultMilliseconds = 240
  /// The minimum duration of an animation. A shorter one would not be visible.
  private static let minimumMilliseconds = 80

  /// Creates the animation for an event. Returns nil if the event delivered no message or only a heartbeat, or if `milliseconds` is too
  /// short for a visible animation.
  init?(before: Run, _ record: EventRecord, milliseconds: Int) {
    guard milliseconds >= Self.minimumMilliseconds, case .delivered(let item)? = record.facts.first, !item.isHeartbeat else { return nil }
    self.before = before
    message = item.number
    duration = min(milliseconds, Self.defaultMilliseconds)
  }

  /// The animation's progress, from 0 to 1.
  var part: Double { Double(elapsed) / Double(duration) }

  /// Advances the animation.
  ///
  /// - Returns: Whether the message has arrived.
  mutating func elapse(milliseconds: Int) -> Bool {
    elapsed += milliseconds
    return elapsed >= duration
  }
}

/// The position of an animated message.
struct MessagePosition: Hashable, Sendable {
  var message: MessageNumber
  /// The fraction of the way from the sender to the receiver, from 0 to 1.
  var part: Double
}
