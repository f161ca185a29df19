extension Changer {
  /// Rebuilds a stored configuration by applying equivalent changes to an empty tracker, so that it passes the same validation as any other
  /// change.
  ///
  /// - Throws: ``RaftError/invalidConfChange(_:)`` if no sequence of changes produces the configuration.
  package func restore(_ state: ConfState) throws(RaftError) -> ProgressTracker {
    var changer = self
    let incoming =
      state.voters.map { ConfChangeSingle(kind: .addNode, node: $0) }
      + (state.learners + state.learnersNext).map { ConfChangeSingle(kind: .addLearnerNode, node: $0) }
    if state.votersOutgoing.isEmpty {
      for change in incoming { changer.tracker = try changer.simple(changes: [change]) }
      return changer.tracker
    }
    // First add the outgoing voters one at a time. Then enter a joint configuration with a change that removes them and adds the incoming
    // members.
    for id in state.votersOutgoing { changer.tracker = try changer.simple(changes: [ConfChangeSingle(kind: .addNode, node: id)]) }
    let leaving = state.votersOutgoing.map { ConfChangeSingle(kind: .removeNode, node: $0) }
    return try changer.enterJoint(autoLeave: state.autoLeave, changes: leaving + incoming)
  }
}
