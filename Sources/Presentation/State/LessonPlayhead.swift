/// Marks that the events between two lesson pages are playing.
struct LessonPlayhead: Hashable, Sendable {
  /// The number of events that play at the usual speed: about one commit.
  private static let usualEventCount: Double = 20

  /// A multiple of the usual speed. A long way to the next page is played faster.
  let speed: Double

  init(eventCount: Int) { speed = max(Double(eventCount) / Self.usualEventCount, 1) }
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
