/// Why a leader puts an empty entry in the place of a membership change (Raft thesis, section 4.3; rule R14.1).
public enum ConfChangeRefusal: Hashable, Sendable, CustomStringConvertible {
  /// An earlier change may be in the log that is not applied yet.
  case changePending(index: LogIndex, applied: LogIndex)
  /// The configuration is joint, and has to be left first.
  case jointConfiguration
  /// The change would leave a joint configuration, and there is none.
  case notJoint
  /// The leader's own first entry is not committed yet. On the fast track only.
  case noopUncommitted(index: LogIndex)

  /// The reason in etcd/raft's words where it has some.
  public var description: String {
    switch self {
    case .changePending(let index, let applied): "possible unapplied conf change at index \(index) (applied to \(applied))"
    case .jointConfiguration: "must transition out of joint config first"
    case .notJoint: "not in joint state; refusing empty conf change"
    case .noopUncommitted(let index): "the leader's no-op at index \(index) is not committed (R14.1)"
    }
  }
}
