/// The protocols that are compared.
public enum TrackMode: String, Hashable, Sendable, CaseIterable {
  /// Raft without the fast track.
  case classic
  /// Fast Raft as published: the leader waits for a classic quorum of votes before it appends.
  case fast
  /// Fast Raft with eager append (rule E1).
  case eager
  /// Fast Raft with the optional settings of `Config.tune()`.
  case tuned
}
