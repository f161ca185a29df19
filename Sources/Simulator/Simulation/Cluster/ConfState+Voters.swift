import Raft

extension ConfState {
  /// Returns whether at least one voter remains after the change.
  func keepsVoter(after change: AnyConfChange) -> Bool {
    var voters = Set(self.voters)
    for step in change.asV2.changes {
      switch step.kind {
      case .addNode: voters.insert(step.node)
      case .removeNode, .addLearnerNode: voters.remove(step.node)
      case .updateNode: break
      }
    }
    return !voters.isEmpty
  }
}
