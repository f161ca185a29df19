/// How an entry got into a node's log.
public enum InsertedBy: UInt8, Hashable, Sendable, CaseIterable {
  /// Not recorded. This is the case in classic Raft, where every entry comes from the leader.
  case unknown
  /// The node inserted the entry for a fast proposal (*self-approved*), or retained it when a conflict truncated the log (*demoted*).
  case `self`
  /// The entry was appended by the leader of its term (*leader-approved*).
  case leader
}
