/// Plays a scenario or lesson automatically, pausing so that the user can read it. The caller supplies the elapsed time.
struct Autoplay: Hashable, Sendable {
  var isOn = false
  /// Whether autoplay is waiting for the user to resume it.
  var isPaused = false
  private var remaining = 0.0

  /// The pause after an event of a source without simulated time.
  private static let millisecondsPerEvent = 200.0
  /// The pause after a milestone.
  private static let millisecondsPerMilestone = 2400.0
  /// The base pause for a page of text, before adding time for each word.
  private static let millisecondsPerPage = 1500.0
  /// The reading time per word. It corresponds to 200 words per minute, which suits slow readers.
  private static let millisecondsPerWord = 300.0
  /// The extra pause for a question.
  private static let millisecondsPerQuestion = 5000.0

  /// The kind of step on the screen, which determines the length of the pause.
  enum StepKind: Hashable, Sendable {
    case event
    /// An event that is marked on the timeline.
    case milestone
    /// A lesson page. The length of the pause depends on the page's word count and on whether the page asks a question.
    case text(words: Int, isQuestion: Bool)
  }

  /// Whether autoplay is on and not paused.
  var isRunning: Bool { isOn && !isPaused }

  mutating func pause() { isPaused = isOn }

  /// The time to the next step in whole milliseconds, at least 1.
  var wakeAfterMilliseconds: Int { max(Int(remaining.rounded(.up)), 1) }

  /// The number of seconds until the next step, rounded up. Nil if autoplay isn't running or at most one second is left.
  var secondsLeft: Int? { isRunning && remaining > 1000 ? Int((remaining / 1000).rounded(.up)) : nil }

  /// The number of milliseconds until the countdown needs to be updated or the next step is due. Always at least 1.
  var countdownMilliseconds: Int {
    guard let seconds = secondsLeft else { return wakeAfterMilliseconds }
    return max(Int((remaining - Double(seconds - 1) * 1000).rounded(.up)), 1)
  }

  /// Starts the delay before the next step. Its length depends on the kind of the current step and on the playback speed.
  mutating func wait(_ stay: StepKind, speed: Double) {
    let usual =
      switch stay {
      case .event: Self.millisecondsPerEvent
      case .milestone: Self.millisecondsPerMilestone
      case .text(let words, let isQuestion):
        Self.millisecondsPerPage + Double(words) * Self.millisecondsPerWord + (isQuestion ? Self.millisecondsPerQuestion : 0)
      }
    remaining = usual / speed
  }

  /// Advances the timer.
  ///
  /// - Returns: Whether the next step is due. Excess time is discarded, so at most one step is ever due.
  mutating func elapse(milliseconds: Int) -> Bool {
    guard isRunning else { return false }
    remaining -= Double(milliseconds)
    return remaining <= 0
  }
}
