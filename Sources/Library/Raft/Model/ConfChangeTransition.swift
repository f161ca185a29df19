/// How a configuration change uses joint consensus (etcd/raft's `ConfChangeTransition`).
public enum ConfChangeTransition: UInt8, Hashable, Sendable, CaseIterable {
  /// Use the simple protocol if possible. Otherwise enter a joint configuration and leave it automatically.
  case auto
  /// Always enter a joint configuration, and leave it automatically.
  case jointImplicit
  /// Always enter a joint configuration. The application leaves it by proposing an empty change.
  case jointExplicit
}
