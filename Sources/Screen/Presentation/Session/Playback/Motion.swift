import Explanations
import Runs
import Simulation

/// The animation of a single step: the messages move on to the time of the event, and then its effects appear.
///
/// The run has already taken the step, and only the display is delayed. The animation is shorter than the typical gap between key presses,
/// and any key cancels it.
struct Motion: Sendable {
  /// What the screen shows until the message has arrived.
  struct Before: Sendable {
    let run: Run
    /// The step may have moved the script's end to a branch that this run lacks.
    let script: ScenarioScript?
  }

  let before: Before
  private let times: ClosedRange<UInt64>
  private var elapsed = 0

  private let milliseconds: Int

  private static let stepMilliseconds: Int = 240
  private static let waveMilliseconds: Int = 480

  /// Returns nil if the event delivered no message or only a heartbeat, or took no time.
  init?(before: Before, from time: UInt64, _ record: EventRecord) {
    guard record.delivered?.isHeartbeat == false, time < record.time else { return nil }
    self.before = before
    times = time...record.time
    milliseconds = Self.stepMilliseconds
  }

  /// Returns nil if no message was in flight, or no time has passed.
  init?(waveAfter before: Before, from time: UInt64, endingWith record: EventRecord) {
    guard before.run.cluster.network.nextDeliverable != nil, time < record.time else { return nil }
    self.before = before
    times = time...record.time
    milliseconds = Self.waveMilliseconds
  }

  /// The simulated time on the screen.
  var time: UInt64 { times.lowerBound + (times.upperBound - times.lowerBound) * UInt64(elapsed) / UInt64(milliseconds) }

  /// Advances the animation.
  ///
  /// - Returns: Whether the message has arrived.
  mutating func elapse(milliseconds: Int) -> Bool {
    elapsed += milliseconds
    return elapsed >= self.milliseconds
  }
}
