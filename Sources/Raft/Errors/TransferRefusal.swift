/// Why a leadership is not transferred.
public enum TransferRefusal: Hashable, Sendable, CustomStringConvertible {
  /// No leader is known.
  case noLeader
  /// The node that is to lead leads already.
  case alreadyLeader
  /// The node that is to lead is a learner, and cannot be elected.
  case learner
  /// The node that is to lead is no member.
  case stranger
  /// A transfer to the same node is under way.
  case underWay

  /// The reason in words.
  public var description: String {
    switch self {
    case .noLeader: "there is no leader"
    case .alreadyLeader: "the node leads already"
    case .learner: "the node is a learner"
    case .stranger: "the node is no member"
    case .underWay: "a transfer to the node is under way"
    }
  }
}
