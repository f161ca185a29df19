import Raft

extension Decision {
  /// The timeline marker for this decision, if any. Elections and commits are excluded because the cluster marks them when it first
  /// observes them.
  var milestone: MilestoneKind? {
    switch self {
    case .decided: .decision
    case .recovered: .recovery
    case .snapshotRestored: .snapshot
    case .halted: .violation
    default: nil
    }
  }
}
