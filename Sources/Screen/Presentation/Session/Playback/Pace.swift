import Explanations
import Simulation

/// Turns real time into simulated time while a simulation plays, at a pace that an audience can follow. It decides when an event is shown,
/// never which event comes next. It has no clock: the caller passes in the elapsed time.
struct Pace: Sendable {
  /// The way from the time on the screen to the next event.
  struct Stretch {
    fileprivate let start: UInt64
    fileprivate let end: UInt64
    fileprivate let microsecondsPerMillisecond: Double
    /// Whether any message is on its way.
    fileprivate let hasMotion: Bool

    /// - Parameter isRoutine: Whether all the messages matter as little as heartbeats.
    init(from start: UInt64, to end: UInt64, messages: [InFlightMessage], tickMicroseconds: UInt64, isRoutine: Bool = false) {
      var rate: Double = Double(tickMicroseconds) / Pace.tickMilliseconds
      var hasMotion: Bool = false
      for message in messages where !message.isHeld && message.dueAt > max(start, message.sentAt) {
        let flight = isRoutine || message.isHeartbeat ? Pace.heartbeatMilliseconds : Pace.delayMilliseconds
        rate = min(rate, Double(message.dueAt - message.sentAt) / flight)
        hasMotion = true
      }
      (self.start, self.end, microsecondsPerMillisecond, self.hasMotion) = (start, max(start, end), rate, hasMotion)
    }

    fileprivate var milliseconds: Double { Double(end - start) / microsecondsPerMillisecond }
  }

  /// The time between two frames while something moves.
  static let frameMilliseconds: Int = 40
  /// The number of events in one frame is limited, so that a stall of the program doesn't cause a long burst.
  static let eventCountMax: Int = 64
  /// The real time that the quickest message in flight takes.
  private static let delayMilliseconds: Double = 900
  private static let heartbeatMilliseconds: Double = 280
  /// The real time from one tick to the next while nothing is in flight.
  private static let tickMilliseconds: Double = 300
  /// The least real time for which a headline is shown: a second, whichever frame it appears in.
  private static let readingMilliseconds: Double = 1000 + Double(frameMilliseconds)

  /// The simulated time on the screen, in microseconds.
  private(set) var time: UInt64
  /// The real time for which the picture still stands still, in milliseconds.
  private(set) var hold: Double
  /// The real time that must still pass before the next event, in milliseconds. Messages move more slowly to fill it.
  private var reading: Double = 0

  init(at time: UInt64, holding hold: Double = 0) {
    self.time = time
    self.hold = hold
  }

  /// Delays the next event until a new headline has been read.
  ///
  /// - Parameter haste: How much faster than the user's speed the run is playing.
  mutating func allowReading(haste: Double = 1) { reading = Self.readingMilliseconds * haste }

  /// Uses up real time, but no more than it takes to reach the next event.
  ///
  /// - Returns: Whether the next event is due.
  mutating func spend(_ milliseconds: inout Double, on stretch: Stretch) -> Bool {
    let held: Double = min(hold, milliseconds)
    hold = hold - held
    reading = max(reading - held, 0)
    milliseconds = milliseconds - held
    guard hold <= 0 else { return false }
    let duration: Double = max(stretch.milliseconds, reading)
    if milliseconds >= duration {
      time = stretch.end
      reading = 0
      milliseconds = milliseconds - duration
      return true
    }
    let rate: Double = stretch.microsecondsPerMillisecond * (stretch.milliseconds / duration)
    time = min(stretch.start + UInt64((milliseconds * rate).rounded(.up)), stretch.end)
    reading = max(reading - milliseconds, 0)
    milliseconds = 0
    return false
  }

  /// The real time until the picture changes, in whole milliseconds.
  func wakeAfterMilliseconds(on stretch: Stretch, speed: Double, isAnimated: Bool) -> Int {
    let isMoving = isAnimated && stretch.hasMotion
    if hold <= 0 && isMoving { return Self.frameMilliseconds }
    let wait: Double = isMoving ? hold : max(hold + stretch.milliseconds, reading)
    return max(Int(min(wait / speed, 60_000).rounded(.up)), Self.frameMilliseconds / 2)
  }

  /// How long the picture stands still after an event, in milliseconds. Events that take no simulated time need this to be seen at all.
  static func hold(after record: EventRecord) -> Double {
    if let hold = record.developments.compactMap({ $0.kind.holdMilliseconds }).max() { return hold }
    switch record.input {
    case .deliver:
      guard let message = record.delivered, message.dueAt < record.time || message.dueAt <= message.sentAt else { return 0 }
      return message.isHeartbeat ? 60 : 250
    case .tick(nil): return 0
    case .tick, .drop: return 100
    case .recorded: return record.isRoutine ? 20 : 200
    default: return 400
    }
  }
}

extension ChangeKind {
  /// Nil for what passes like any other event.
  fileprivate var holdMilliseconds: Double? {
    switch self {
    case .violation, .election, .commitFast, .commitClassic, .loss: 2000
    case .fault, .heal, .snapshot, .directCommit, .retry, .read, .setback, .repair, .membership: 1200
    case .request, .command, .decision, .recovery, .replacement: nil
    }
  }
}
