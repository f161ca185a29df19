import Raft
import RaftExplanation
import RaftSession

/// What is seen of a run at its cursor. All panes draw from it, so it is computed once, and again only when it would be another.
///
/// It holds nothing of the run itself: a run that two hold is copied when it goes on.
struct Sight: Sendable {
  /// What it is computed from.
  struct Source: Hashable, Sendable {
    /// Where the run stands.
    var position: RunPosition
    /// The window of the log matrix.
    var indexes: ClosedRange<LogIndex>
  }

  let source: Source
  /// The cluster.
  @Boxed private(set) var view: ClusterView
  /// The last messages; nil where nobody draws them.
  private(set) var messages: TimeSpaceView?

  init(_ run: Run, _ source: Source) {
    self.source = source
    view = run.view(indexes: source.indexes)
  }

  /// The last events of a run, as many as the axis of a diagram can have room for.
  static func messages(of run: Run) -> TimeSpaceView { run.timeSpace(from: run.cursor - eventCountMax + 1) }

  private static let eventCountMax = 96

  /// Looks at the messages too.
  mutating func addMessages(of run: Run) {
    if messages == nil { messages = Self.messages(of: run) }
  }
}
