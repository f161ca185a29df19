import Raft

extension Decision {
  /// The timeline marker for this decision, if any. Returns nil for elections and commits, because `Cluster` adds their markers itself when
  /// it first observes them.
  var milestone: ChangeKind? {
    switch self {
    case .decided: .decision
    case .slotReplaced: .replacement
    case .recovered: .recovery
    case .snapshotRestored: .snapshot
    case .halted: .violation
    default: nil
    }
  }
}
