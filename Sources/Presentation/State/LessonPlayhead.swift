import RaftSession

/// Times the playback of the events between two lesson pages. It has no clock: the caller passes in the elapsed time.
struct LessonPlayhead: Hashable, Sendable {
  /// The pause after each event, in milliseconds.
  let interval: Int
  private var remaining: Int

  /// The target time, in milliseconds, for playing all the events between two pages.
  private static let totalMilliseconds = 7000
  /// The allowed range of ``interval``.
  private static let stay = 100...1100

  init(eventCount: Int) {
    interval = min(max(Self.totalMilliseconds / max(eventCount, 1), Self.stay.lowerBound), Self.stay.upperBound)
    remaining = interval
  }

  /// The time to the next event in whole milliseconds, at least 1.
  var wakeAfterMilliseconds: Int { max(remaining, 1) }

  /// Restarts the timer for the next event.
  mutating func wait() { remaining = interval }

  /// Advances the timer.
  ///
  /// - Returns: Whether the next event is due.
  mutating func elapse(milliseconds: Int) -> Bool {
    remaining -= milliseconds
    return remaining <= 0
  }
}

/// A way to move through a lesson.
enum LessonNavigation: Hashable, Sendable {
  /// Play the events up to the next page. If they are already playing, skip to that page.
  case playToNextPage
  /// Play the events up to the next page. If they are already playing, pause.
  case playOrPause
  /// Advance by one event. If the current lesson page has no events left, turn to the next page.
  case oneEvent
  /// Go back one event, or turn to the previous page if the cursor is at the current page's first event.
  case back
}
