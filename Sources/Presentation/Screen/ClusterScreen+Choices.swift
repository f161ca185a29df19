import RaftLessons
import RaftSession

extension ClusterScreen {
  /// Takes over what a person has chosen, where something else is opened.
  mutating func keepChoices(of other: ClusterScreen) {
    presenter = other.presenter
    hasMotion = other.hasMotion
    preferences = other.preferences
    remember(other.lesson.progress)
    lesson.hasNewProgress = lesson.hasNewProgress || other.lesson.hasNewProgress
    input.commandHistory = other.input.commandHistory
  }

  /// What messages are called. Lessons begin with the paper's names, which their readers may know.
  var names: MessageNames { preferences.messageNames ?? (lesson.pane == nil ? .etcd : .paper) }

  /// Calls messages so from now on.
  public mutating func use(_ names: MessageNames) { preferences.messageNames = names }

  /// Goes from one set of names to the other, and says so.
  mutating func changeNames() {
    use(names == .paper ? .etcd : .paper)
    notice = Notice(
      text: "Messages now use \(names == .paper ? "the Raft paper" : "etcd/raft")'s names, such as \(names.name(of: .append)).",
      kind: .information)
  }

  /// Takes in what was read before, in this program or an earlier one.
  public mutating func remember(_ progress: LessonProgress) { lesson.progress.add(progress) }

  /// Remembers how far a lesson was read, if it is one that comes with the program.
  mutating func keepProgress(in lesson: LessonPane) {
    guard let number = BuiltInLesson.number(ofTitle: lesson.title) else { return }
    let name = BuiltInLesson.all[number - 1].name
    if self.lesson.progress.reach(lesson.position + 1, of: lesson.stops.count, in: name) { self.lesson.hasNewProgress = true }
  }
}
