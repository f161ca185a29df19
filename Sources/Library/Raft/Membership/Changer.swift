/// Computes the configuration that results from a change, and rejects unsafe changes (etcd/raft's `confchange.Changer`).
///
/// Operations don't mutate the changer. Each returns an updated tracker.
package struct Changer: Sendable {
  /// The membership and progress before the change.
  package var tracker: ProgressTracker
  /// The leader's last index, where probing of new members starts.
  package var lastIndex: LogIndex
  /// Disables the single-voter check for simple changes (`BrokenRule.severalVotersAtOnce`).
  var allowsSeveralAtOnce = false

  /// Creates a changer that works on a copy of `tracker`. The caller installs the result of each operation.
  package init(tracker: ProgressTracker, lastIndex: LogIndex) {
    self.tracker = tracker
    self.lastIndex = lastIndex
  }

  /// Enters a joint configuration. The current voters become the outgoing half, and the changes are applied to a copy of them to form the
  /// incoming half (Raft thesis, section 4.3).
  ///
  /// - Throws: ``RaftError/invalidConfChange(_:)`` if the configuration is already joint, has no voters, or would be left with none.
  package func enterJoint(autoLeave: Bool, changes: [ConfChangeSingle]) throws(RaftError) -> ProgressTracker {
    try tracker.checkMembership()
    if tracker.config.voters.isJoint { throw .invalidConfChange("config is already joint") }
    // Bootstrapping may add to an empty configuration, but a joint configuration cannot have an empty half.
    if tracker.config.voters.incoming.isEmpty { throw .invalidConfChange("can't make a zero-voter config joint") }
    var result = tracker
    result.config.voters.outgoing = result.config.voters.incoming
    try apply(changes, to: &result)
    result.config.autoLeave = autoLeave
    try result.checkMembership()
    return result
  }

  /// Leaves a joint configuration. The outgoing voters are dropped, and those in `learnersNext` become learners.
  ///
  /// - Throws: ``RaftError/invalidConfChange(_:)`` if the configuration is not joint.
  package func leaveJoint() throws(RaftError) -> ProgressTracker {
    try tracker.checkMembership()
    guard tracker.config.voters.isJoint else { throw .invalidConfChange("can't leave a non-joint config") }
    var result = tracker
    for id in result.config.learnersNext {
      result.config.learners.insert(id)
      result.progress.withProgress(id) { $0.isLearner = true }
    }
    result.config.learnersNext = []
    for id in result.config.voters.outgoing.voters
    where !result.config.voters.incoming.voters.contains(id) && !result.config.learners.contains(id) {
      result.progress.remove(id)
    }
    result.config.voters.outgoing = MajorityConfig()
    result.config.autoLeave = false
    try result.checkMembership()
    return result
  }

  /// Applies changes without joint consensus, which is safe if they add or remove at most one voter (Raft thesis, section 4.1).
  ///
  /// - Throws: ``RaftError/invalidConfChange(_:)`` if they change more than one voter or remove all voters, or if the configuration is
  ///   joint.
  package func simple(changes: [ConfChangeSingle]) throws(RaftError) -> ProgressTracker {
    try tracker.checkMembership()
    if tracker.config.voters.isJoint { throw .invalidConfChange("can't apply simple config change in joint config") }
    var result = tracker
    try apply(changes, to: &result)
    let before = tracker.config.voters.incoming.voters
    let after = result.config.voters.incoming.voters
    let changed = before.count { !after.contains($0) } + after.count { !before.contains($0) }
    if changed > 1 && !allowsSeveralAtOnce { throw .invalidConfChange("more than one voter changed without entering joint config") }
    try result.checkMembership()
    return result
  }
}

extension Changer {
  /// Performs the operation that `change` asks for.
  func applying(_ change: ConfChangeV2) throws(RaftError) -> ProgressTracker {
    if change.leavesJoint { return try leaveJoint() }
    if change.entersJoint.useJoint { return try enterJoint(autoLeave: change.entersJoint.autoLeave, changes: change.changes) }
    return try simple(changes: change.changes)
  }

  /// Applies the changes to the incoming voters and the learners. The outgoing voters of a joint configuration are not changed.
  private func apply(_ changes: [ConfChangeSingle], to result: inout ProgressTracker) throws(RaftError) {
    // Applications cancel a change by setting its node ID to 0.
    for change in changes where change.node != noNode {
      switch change.kind {
      case .addNode: makeVoter(change.node, in: &result)
      case .addLearnerNode: makeLearner(change.node, in: &result)
      case .removeNode: remove(change.node, from: &result)
      case .updateNode: break
      }
    }
    if result.config.voters.incoming.isEmpty { throw .invalidConfChange("removed all voters") }
  }

  private func makeVoter(_ id: NodeID, in result: inout ProgressTracker) {
    guard let position = result.progress.position(of: id) else { return add(id, asLearner: false, to: &result) }
    result.progress[at: position].isLearner = false
    result.config.learners.remove(id)
    result.config.learnersNext.remove(id)
    result.config.voters.incoming.voters.insert(id)
  }

  private func makeLearner(_ id: NodeID, in result: inout ProgressTracker) {
    guard let position = result.progress.position(of: id) else { return add(id, asLearner: true, to: &result) }
    if result.progress[at: position].isLearner { return }
    result.config.voters.incoming.voters.remove(id)
    // A node cannot be both a voter and a learner, so postpone making it a learner until the cluster leaves the joint configuration.
    if result.config.voters.outgoing.voters.contains(id) {
      result.config.learnersNext.insert(id)
    } else {
      result.progress[at: position].isLearner = true
      result.config.learners.insert(id)
    }
  }

  private func remove(_ id: NodeID, from result: inout ProgressTracker) {
    result.config.voters.incoming.voters.remove(id)
    result.config.learners.remove(id)
    result.config.learnersNext.remove(id)
    // Keep the node's progress record while it is an outgoing voter, because its acknowledgements still count toward that quorum.
    if !result.config.voters.outgoing.voters.contains(id) { result.progress.remove(id) }
  }

  /// Adds a member, to be probed from the last index. It starts out as recently active so that CheckQuorum doesn't depose the leader right
  /// away.
  private func add(_ id: NodeID, asLearner isLearner: Bool, to result: inout ProgressTracker) {
    if isLearner { result.config.learners.insert(id) } else { result.config.voters.incoming.voters.insert(id) }
    let progress = PeerProgress(next: max(lastIndex, 1), inflights: result.emptyInflights, isLearner: isLearner, recentActive: true)
    result.progress.set(id, progress)
  }
}
