/// Why a leadership transfer was rejected.
public enum TransferRefusal: Hashable, Sendable, CustomStringConvertible {
  /// No leader is known.
  case noLeader
  /// The target is already the leader.
  case alreadyLeader
  /// The target is a learner and cannot be elected.
  case learner
  /// The target is not a member of the cluster.
  case stranger
  /// A transfer to the same target is already in progress.
  case underWay

  /// A human-readable description of the reason.
  public var description: String {
    switch self {
    case .noLeader: "there is no leader"
    case .alreadyLeader: "the node is already the leader"
    case .learner: "the node is a learner"
    case .stranger: "the node is not a member"
    case .underWay: "a transfer to the node is under way"
    }
  }
}
