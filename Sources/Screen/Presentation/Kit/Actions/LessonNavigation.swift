/// A way to move through a lesson.
enum LessonNavigation: Hashable, Sendable {
  /// Finish the page's movement or, if it is over, go on to the next page.
  case onward
  /// Turn to the next page and play its movement. After the last page, go on to the next lesson.
  case nextPage
  /// Show a page at rest, by its position.
  case page(Int)
  case replay
  /// Play the rest of the page's movement.
  case resume
  /// Advance by one event, turning the page if it has none left.
  case oneEvent
  /// The reading time of autoplay is over.
  case autoplay
}
