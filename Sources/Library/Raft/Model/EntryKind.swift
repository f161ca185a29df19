/// The type of an entry's payload (etcd/raft's `EntryType`).
public enum EntryKind: UInt8, Hashable, Sendable, CaseIterable {
  /// Application data. The payload is empty for a new leader's no-op.
  case normal
  /// An encoded ``ConfChange``.
  case confChange
  /// An encoded ``ConfChangeV2``.
  case confChangeV2

  /// Whether applying the entry changes the membership.
  public var isConfChange: Bool { self != .normal }
}
