/// Why a configuration change was refused (Raft thesis, section 4.3; rule R14.1).
public enum ConfChangeRefusal: Hashable, Sendable, CustomStringConvertible {
  /// The log may contain an earlier change that has not been applied yet.
  case changePending(index: LogIndex, applied: LogIndex)
  /// This node's application has neither applied nor rejected an earlier change.
  case changeUnanswered(index: LogIndex)
  /// The cluster must leave its joint configuration first.
  case jointConfiguration
  /// The change asks to leave a joint configuration, but the current configuration is not joint.
  case notJoint
  /// The leader's no-op is not committed yet. This reason occurs only with the fast track enabled.
  case noopUncommitted(index: LogIndex)

  /// A description of the reason, using etcd/raft's wording where it exists.
  public var description: String {
    switch self {
    case .changePending(let index, let applied): "possible unapplied conf change at index \(index) (applied to \(applied))"
    case .changeUnanswered(let index):
      "the membership change at index \(index) is unanswered; call applyConfChange or rejectConfChange for it"
    case .jointConfiguration: "must transition out of joint config first"
    case .notJoint: "not in joint state; refusing empty conf change"
    case .noopUncommitted(let index): "the leader's no-op at index \(index) is not committed (R14.1)"
    }
  }
}
