/// The open lesson, and the reader's progress through the built-in ones.
struct LessonState: Sendable {
  var pane: LessonPane?
  /// The events that are playing between two pages.
  var playhead: LessonPlayhead?
  var progress: LessonProgress = LessonProgress()
  /// Whether the executable has yet to save the progress.
  var hasNewProgress: Bool = false
}
