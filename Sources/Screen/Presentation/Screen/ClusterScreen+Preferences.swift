import Raft
import RaftLessons
import RaftSession

extension ClusterScreen {
  /// Shows what another screen shows, and keeps the user's settings.
  package mutating func replace(with other: ClusterScreen, origin: RunSource?) {
    let before = self
    self = other
    self.origin = origin
    replacementCount = before.replacementCount + 1
    presenter = before.presenter
    isAnimationEnabled = before.isAnimationEnabled
    preferences = before.preferences
    content.simulation?.keys = before.keyMap
    remember(before.progress)
    hasNewProgress = hasNewProgress || before.hasNewProgress
    input.commandHistory = before.input.commandHistory
    suspendTalk(of: before)
  }

  /// The naming scheme for messages. A stage defaults to the Raft paper's names, which readers are more likely to know.
  var names: MessageNames {
    let isForNewcomers = lesson != nil || (preferences.prefersStage && !isReadOnly)
    return preferences.messageNames ?? (isForNewcomers ? .paper : .etcd)
  }

  /// Sets the naming scheme for messages.
  public mutating func use(_ names: MessageNames) { preferences.messageNames = names }

  /// Switches message names between the Raft paper's and etcd/raft's, and shows a notice.
  mutating func changeNames() {
    use(names == .paper ? .etcd : .paper)
    inform("Message names now follow \(names == .paper ? "the Raft paper" : "etcd/raft") (for example, \(names.name(of: .append))).")
  }

  /// Merges in lesson progress from this session or an earlier one.
  public mutating func remember(_ progress: LessonProgress) {
    self.progress.add(progress)
    lesson?.recall(self.progress.solved)
  }
}
