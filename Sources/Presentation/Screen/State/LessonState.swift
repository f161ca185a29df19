/// The open lesson, and the reader's progress through the built-in ones.
struct LessonState: Sendable {
  var pane: LessonPane?
  /// Times the playback of events between two lesson pages. Nil while a page is being shown.
  var playhead: LessonPlayhead?
  var progress: LessonProgress = LessonProgress()
  /// Whether the lesson progress has changed since it was last saved.
  var hasNewProgress: Bool = false
}
