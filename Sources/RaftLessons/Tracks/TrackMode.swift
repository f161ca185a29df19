/// The protocols that are compared.
public enum TrackMode: String, Hashable, Sendable, CaseIterable {
  /// Raft without the fast track.
  case classic
  /// Fast Raft as published: the leader waits for a classic quorum of votes before it appends.
  case fast
  /// Fast Raft with eager append (rule E1).
  case eager
  /// Fast Raft with all of the optional settings (rules E1 to E3, and merged messages).
  case tuned
}
