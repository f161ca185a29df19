/// The open lesson, and the reader's progress through the built-in ones.
struct LessonState: Sendable {
  var pane: LessonPane?
  /// The timer that paces the events between two lesson pages. Nil unless those events are playing.
  var playhead: LessonPlayhead?
  var progress: LessonProgress = LessonProgress()
  /// Whether the lesson progress has changed since it was last saved.
  var hasNewProgress: Bool = false
}
