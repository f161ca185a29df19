/// The open lesson, and the reader's progress through the built-in ones.
struct LessonState: Sendable {
  var pane: LessonPane?
  /// How many events the open lesson itself supplies.
  var eventCount: Int = 0
  /// The timer that controls playback of the events between two lesson pages. Nil when no such playback is in progress.
  var playhead: LessonPlayhead?
  var progress: LessonProgress = LessonProgress()
  /// Whether the lesson progress has changed since it was last saved.
  var hasNewProgress: Bool = false
}
