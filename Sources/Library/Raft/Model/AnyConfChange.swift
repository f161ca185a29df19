/// A configuration change of either version (etcd/raft's `ConfChangeI`).
public enum AnyConfChange: Hashable, Sendable {
  /// A version 1 change, which affects a single member.
  case v1(ConfChange)
  /// A version 2 change, which affects any number of members.
  case v2(ConfChangeV2)

  /// The equivalent ``ConfChangeV2``.
  public var asV2: ConfChangeV2 {
    switch self {
    case .v1(let change):
      ConfChangeV2(changes: [ConfChangeSingle(kind: change.kind, node: change.node)], context: change.context)
    case .v2(let change): change
    }
  }
}
