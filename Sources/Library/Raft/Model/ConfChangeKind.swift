/// The operation performed by a single membership change (etcd/raft's `ConfChangeType`).
public enum ConfChangeKind: UInt8, Hashable, Sendable, CaseIterable {
  /// Adds a voter, or promotes a learner.
  case addNode
  /// Removes a member.
  case removeNode
  /// Leaves the membership unchanged. Applications can use it to distribute a node's new address.
  case updateNode
  /// Adds a learner, or demotes a voter.
  case addLearnerNode
}
