import Raft
import RaftLessons
import RaftSession

extension ClusterScreen {
  /// Carries the user's settings over from the previous screen when another run is opened.
  mutating func copySettings(of other: ClusterScreen) {
    presenter = other.presenter
    isAnimationEnabled = other.isAnimationEnabled
    preferences = other.preferences
    remember(other.lesson.progress)
    lesson.hasNewProgress = lesson.hasNewProgress || other.lesson.hasNewProgress
    input.commandHistory = other.input.commandHistory
  }

  /// The naming scheme for messages. Lessons default to the Raft paper's names, which readers are more likely to know.
  var names: MessageNames { preferences.messageNames ?? (lesson.pane == nil ? .etcd : .paper) }

  /// Sets the naming scheme for messages.
  public mutating func use(_ names: MessageNames) { preferences.messageNames = names }

  /// Switches message names between the Raft paper's and etcd/raft's, and shows a notice.
  mutating func changeNames() {
    use(names == .paper ? .etcd : .paper)
    notice = Notice(
      text: "Message names now follow \(names == .paper ? "the Raft paper" : "etcd/raft") (for example, \(names.name(of: .append))).",
      kind: .information)
  }

  /// Merges in lesson progress from this session or an earlier one.
  public mutating func remember(_ progress: LessonProgress) { lesson.progress.add(progress) }

  /// Records the user's progress in a lesson. Progress is tracked only for the lessons of the course.
  mutating func saveProgress(in lesson: LessonPane) {
    guard case .lesson(let name)? = origin else { return }
    if self.lesson.progress.reach(lesson.position + 1, of: lesson.stops.count, in: name) { self.lesson.hasNewProgress = true }
  }
}
