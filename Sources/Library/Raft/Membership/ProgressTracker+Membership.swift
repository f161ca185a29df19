extension ProgressTracker {
  /// Checks that the configuration and the progress map are consistent (`checkInvariants` in etcd/raft's `confchange`).
  ///
  /// - Throws: ``RaftError/invalidConfChange(_:)`` describing the inconsistency.
  func checkMembership() throws(RaftError) {
    // This runs after every step of a leader that checks itself, and most clusters satisfy all of it trivially.
    let hasOnlyVoters = config.learners.ids.isEmpty && config.learnersNext.ids.isEmpty && !config.voters.isJoint && !config.autoLeave
    if hasOnlyVoters && config.voters.incoming.voters.ids == progress.ids { return }
    try requireProgress(of: config.voters.isJoint ? config.voters.voters : config.voters.incoming.voters)
    try requireProgress(of: config.learners)
    try requireProgress(of: config.learnersNext)
    let outgoing = config.voters.outgoing.voters
    for id in config.learnersNext {
      try require(outgoing.contains(id), "\(id) is in LearnersNext, but not Voters[1]")
      try require(!isMarkedLearner(id), "\(id) is in LearnersNext, but is already marked as learner")
    }
    for id in config.learners {
      try require(!outgoing.contains(id), "\(id) is in Learners and Voters[1]")
      try require(!config.voters.incoming.voters.contains(id), "\(id) is in Learners and Voters[0]")
      try require(isMarkedLearner(id), "\(id) is in Learners, but is not marked as learner")
    }
    if !config.voters.isJoint {
      try require(config.learnersNext.isEmpty, "cfg.LearnersNext must be nil when not joint")
      try require(!config.autoLeave, "AutoLeave must be false when not joint")
    }
  }

  private func requireProgress(of ids: NodeIDSet) throws(RaftError) {
    for id in ids.ids { try require(progress.position(of: id) != nil, "no progress for \(id)") }
  }

  private func isMarkedLearner(_ id: NodeID) -> Bool {
    progress.position(of: id).map { progress[at: $0].isLearner } ?? false
  }

  private func require(_ holds: Bool, _ otherwise: @autoclosure () -> String) throws(RaftError) {
    if !holds { throw .invalidConfChange(otherwise()) }
  }
}
