import RaftSession

/// The open lesson, and the reader's progress through the built-in ones.
struct LessonState: Sendable {
  var pane: LessonPane?
  /// The run as the open lesson itself supplies it, without the reader's branches.
  var run: Run?
  /// The timer that controls playback of the events between two lesson pages. Nil when no such playback is in progress.
  var playhead: LessonPlayhead?
  var progress: LessonProgress = LessonProgress()
  /// Whether the lesson progress has changed since it was last saved.
  var hasNewProgress: Bool = false
}
